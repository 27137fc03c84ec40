/**
 * Compares a primary and a standby with imperfect failover with their Markov chain. This is the two-unit
 * standby system with imperfect coverage (Trivedi, Probability and Statistics with Reliability, Queuing, and
 * Computer Science Applications, chapter 8), extended by the time that a failover takes.
 */
import { expect, test } from "vitest";
import { cases, nightlyTest } from "../../support/cases.ts";
import { outagesBegun, type Simulated, simulate, unavailability } from "../../support/simulate.ts";
import { simulateBranches } from "../../support/simulate-branches.ts";
import { crossings, explore, inSet, transient } from "../oracles/markov-chain.ts";
import { expectMean } from "./expect-exact.ts";

/** The mean times of a pair, in hours, and the probability that a failover fails. */
interface Pair {
  readonly horizon: number;
  readonly mtbf: number;
  readonly mttr: number;
  readonly takes: number;
  readonly fails: number;
  readonly repair: number;
}

const scenarioOf = ({ horizon, mtbf, mttr, takes, fails, repair }: Pair) => `
initialState: new
horizon: ${horizon}h
people: {operators: {count: 2, response: 0s}}
clusters: {site: {platform: plain, hosts: {pg: {count: 2, failures: {crash: {mtbf: ${mtbf}h, mttr: ${mttr}h}}}}}}
services:
  db:
    primary: pg
    replication: {lag: 2s}
    failover: {takes: {exponential: ${takes}h}, fails: ${100 * fails}%, repair: {exponential: ${repair}h}}`;

interface PairState {
  /** The index of the host that holds the role, or held it last. */
  readonly primary: number;
  readonly isPrimaryUp: boolean;
  readonly isStandbyUp: boolean;
  /** Whether a failover has failed, and responders are completing it. */
  readonly isStuck: boolean;
}

/** Returns the exact unavailability of `pair`, and its expected numbers of outages and promotions. */
function exact({ horizon, mtbf, mttr, takes, fails, repair }: Pair) {
  const transitions = (state: PairState) => {
    const { primary, isPrimaryUp, isStandbyUp, isStuck } = state;
    const promoted = { primary: 1 - primary, isPrimaryUp: true, isStandbyUp: false, isStuck: false };
    const failovers = !isPrimaryUp && isStandbyUp && !isStuck ? 1 / takes : 0;
    return [
      { to: { ...state, isPrimaryUp: !isPrimaryUp, isStuck: false }, rate: 1 / (isPrimaryUp ? mtbf : mttr) },
      { to: { ...state, isStandbyUp: !isStandbyUp }, rate: 1 / (isStandbyUp ? mtbf : mttr) },
      { to: promoted, rate: (1 - fails) * failovers },
      { to: { ...state, isStuck: true }, rate: fails * failovers },
      { to: isStandbyUp ? promoted : { ...state, isStuck: false }, rate: isStuck ? 1 / repair : 0 },
    ];
  };
  const first: PairState = { primary: 0, isPrimaryUp: true, isStandbyUp: true, isStuck: false };
  const { states, q } = explore(first, transitions, (state) => JSON.stringify(state));
  const initial = states.map((_, i) => (i === 0 ? 1 : 0));
  const { occupancy } = transient(q, initial, horizon);
  const isDown = (i: number) => !states[i].isPrimaryUp;
  const heldBy = (host: number) => (i: number) => states[i].primary === host;
  return {
    unavailability: inSet(occupancy, isDown) / horizon,
    outages: crossings(q, occupancy, (i) => !isDown(i), isDown),
    promotions: crossings(q, occupancy, heldBy(0), heldBy(1)) + crossings(q, occupancy, heldBy(1), heldBy(0)),
  };
}

/** Expects the results of `pair` to match its chain. Every promotion loses data, because the standby lags. */
function expectChain(result: Simulated, pair: Pair): void {
  const expected = exact(pair);
  const losses = new Array<number>(result.count).fill(0);
  result.losses.weight.forEach((weight, row) => {
    losses[result.losses.replication[row]] += weight;
  });
  expectMean(unavailability(result), expected.unavailability);
  expectMean(outagesBegun(result), expected.outages);
  expectMean(losses, expected.promotions);
}

const FRAGILE: Pair = { horizon: 5000, mtbf: 50, mttr: 5, takes: 0.5, fails: 0.3, repair: 4 };
const RELIABLE: Pair = { horizon: 500, mtbf: 1e6, mttr: 8, takes: 0.05, fails: 0.2, repair: 1 };

test("the chain reduces to the first-order formula for a reliable pair", () => {
  // Each step races the primary's repair, and a failed failover adds a second step.
  const { mtbf, mttr, takes, fails, repair } = RELIABLE;
  const [first, second] = [takes, repair].map((time) => 1 / (1 / time + 1 / mttr));
  const outage = first + (first / takes) * fails * second;
  expect((exact(RELIABLE).unavailability * mtbf) / outage).toBeCloseTo(1, 2);
});

test("a pair whose failovers often fail matches its Markov chain", () => {
  expectChain(simulate(scenarioOf(FRAGILE), cases(40)), FRAGILE);
});

test.each([0, 1])("a pair whose failovers fail with the probability %i matches its chain", (fails) => {
  const pair = { ...FRAGILE, fails };
  expectChain(simulate(scenarioOf(pair), cases(40)), pair);
});

test("a reliable pair matches its Markov chain under importance sampling", () => {
  expectChain(simulateBranches(scenarioOf(RELIABLE), cases(20)), RELIABLE);
});

nightlyTest("a pair whose downtime comes from double failures matches under importance sampling", () => {
  const pair = { ...RELIABLE, horizon: 500, mtbf: 2000, mttr: 24, takes: 0.01, fails: 0.02 };
  expectChain(simulateBranches(scenarioOf(pair), cases(60)), pair);
});
