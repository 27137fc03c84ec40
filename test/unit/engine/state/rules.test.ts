/** Tests when each kind of placement rule counts as kept, given where its instances are. */
import { describe, expect, it } from "vitest";
import { INSTANCE_LOST, INSTANCE_STARTING } from "../../../../src/engine/state/phases.ts";
import type { PlacementRule } from "../../../../src/model/rules.ts";
import { hostRule, TinySimulation, tinyModel } from "../mechanisms/tiny-model.ts";

/**
 * Returns whether `rule` is kept by three instances on three hosts. Instance i is on `at[i]`, and is running
 * unless `phases[i]` is set.
 */
function isKept(
  rule: PlacementRule,
  at: readonly number[],
  phases: Readonly<Record<number, number>> = {},
): boolean {
  const model = tinyModel({ hosts: [{}, {}, {}], groups: [{ count: 3 }], rules: [rule] });
  const { state } = new TinySimulation(model);
  at.forEach((host, instance) => {
    state.attach(instance, host);
    state.setPhase(instance, phases[instance] ?? 3);
  });
  return state.rules.isSatisfied(0);
}

const members = [0, 1, 2];

describe("a placement rule", () => {
  it("for anti-affinity is kept while no two members share a domain", () => {
    const rule = hostRule("separate", false, members, 3);
    expect(isKept(rule, [0, 1, 2])).toBe(true);
    expect(isKept(rule, [0, 1, 1])).toBe(false);
    expect(isKept(rule, [0, 1, 1], { 2: INSTANCE_LOST })).toBe(true);
    expect(isKept(rule, [0, 1, 1], { 2: INSTANCE_STARTING })).toBe(false);
  });

  it("for host affinity is kept while every member is on an allowed host", () => {
    const rule = hostRule("pin", false, members, 3, [0, 1]);
    expect(isKept(rule, [0, 1, 1])).toBe(true);
    expect(isKept(rule, [0, 1, 2])).toBe(false);
    expect(isKept(rule, [0, 1, 2], { 2: INSTANCE_LOST })).toBe(true);
  });

  it("for a spread is kept while the counts per domain differ by at most the skew", () => {
    const rule = {
      ...hostRule("separate", false, members, 3),
      kind: "spread" as const,
      maxSkew: 1,
    };
    expect(isKept(rule, [0, 1, 2])).toBe(true);
    expect(isKept(rule, [0, 1, 1])).toBe(false);
    expect(isKept(rule, [0, 1, 1], { 2: INSTANCE_LOST })).toBe(true);
  });
});
