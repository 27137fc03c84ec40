/**
 * Compares rounds of patching with a recording of kube-scheduler 1.34.3, in which a script created the pods
 * of KubeVirt's migrations. Each trial drained the 15 compute hosts of three rooms four times, in shuffled
 * order.
 */
import { expect, test } from "vitest";
import { Simulation } from "../../../src/engine/simulation.ts";
import { DAY } from "../../support/drill.ts";
import { modelFor } from "../../support/simulate.ts";

const TRIALS = 50;
const ROUNDS = [1, 2, 3, 4];

/** Returns the share of the rounds after which two members are in one room. */
function shareOfRounds(rule, eviction) {
  const model = modelFor(
    `
horizon: 2y
domains: {room: {count: 3, failures: none}}
clusters:
  prod:
    platform: openshift
    management: none
    eviction: ${eviction}
    hosts: {host: {count: 15, cpu: 32, memory: 512GiB, in: room, failures: none}}
    instances:
      member: {count: 3, cpu: 4, memory: 16GiB, apart: host, spread: {over: room, ${rule}}}
      worker: {count: 12, cpu: 16, memory: 64GiB, spread: room}
changes: {patching: {to: prod, every: 90d}}`,
    {},
  );
  const simulation = new Simulation(model);
  let shared = 0;
  for (let trial = 0; trial < TRIALS; trial++) {
    simulation.begin("rounds", trial);
    for (const round of ROUNDS) {
      simulation.advance(round * 90 * DAY);
      const rooms = simulation.context.state.hostOf.slice(0, 3).map((host) => Math.floor(host / 5));
      if (new Set(rooms).size < 3) shared++;
    }
  }
  return shared / (TRIALS * ROUNDS.length);
}

test.each([
  ["strict: false", "migrate", 38, 60],
  ["strict: true", "migrate", 14, 24],
  ["strict: false", "restart", 0, 12],
  ["pinned: true", "migrate", 0, 8],
  ["excludesSelf: true", "migrate", 0, 12],
])("a spread with %s and eviction by %s broke in %i of %i rounds", (rule, eviction, broken, rounds) => {
  const recorded = broken / rounds;
  const error = Math.sqrt(recorded * (1 - recorded) * (1 / rounds + 1 / (TRIALS * ROUNDS.length)));
  const share = shareOfRounds(rule, eviction);
  expect(Math.abs(share - recorded)).toBeLessThanOrEqual(2 * error);
});

test("a drain keeps a spread that honors taints, because the scheduler skips the cordoned source", () => {
  expect(shareOfRounds("nodeTaintsPolicy: Honor", "migrate")).toBe(0);
});
