/** Whether rules of each kind are kept, by where instances are. */
import { describe, expect, it } from "vitest";
import { LOST, STARTING } from "../../../../src/engine/state/state.ts";
import type { Rule } from "../../../../src/model/rules.ts";
import { hostRule, TinySimulation, tinyModel } from "../mechanisms/tiny-model.ts";

/** Three instances on three hosts; instance i is on at[i], and does phases[i] instead of running. */
function isKept(rule: Rule, at: readonly number[], phases: Readonly<Record<number, number>> = {}): boolean {
  const model = tinyModel({ hosts: [{}, {}, {}], groups: [{ count: 3 }], rules: [rule] });
  const { state } = new TinySimulation(model);
  at.forEach((host, instance) => {
    state.attach(instance, host);
    state.setPhase(instance, phases[instance] ?? 3);
  });
  return state.rules.isSatisfied(0);
}

const all = [0, 1, 2];

describe("a rule is kept", () => {
  it("that separates, while no two are at one place", () => {
    const rule = hostRule("separate", false, all, 3);
    expect(isKept(rule, [0, 1, 2])).toBe(true);
    expect(isKept(rule, [0, 1, 1])).toBe(false);
    expect(isKept(rule, [0, 1, 1], { 2: LOST })).toBe(true);
    expect(isKept(rule, [0, 1, 1], { 2: STARTING })).toBe(false);
  });

  it("that pins, while each is where it may be", () => {
    const rule = hostRule("pin", false, all, 3, [0, 1]);
    expect(isKept(rule, [0, 1, 1])).toBe(true);
    expect(isKept(rule, [0, 1, 2])).toBe(false);
    expect(isKept(rule, [0, 1, 2], { 2: LOST })).toBe(true);
  });

  it("that spreads, while no place has too many", () => {
    const rule = {
      ...hostRule("separate", false, all, 3),
      kind: "spread" as const,
      maxSkew: 1,
    };
    expect(isKept(rule, [0, 1, 2])).toBe(true);
    expect(isKept(rule, [0, 1, 1])).toBe(false);
    expect(isKept(rule, [0, 1, 1], { 2: LOST })).toBe(true);
  });
});
