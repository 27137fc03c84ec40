/**
 * Tests how many hosts fail from bad patches and operator errors during maintenance, and how often two are
 * down at once.
 */
import { expect, test } from "vitest";
import { allComponentNames, causeNames } from "../../../src/model/parts.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { cases } from "../../support/cases.ts";
import { outagesBegun, type Simulated, simulate } from "../../support/simulate.ts";
import { expectMean } from "./expect-exact.ts";

const N = 5;
const REPLICATIONS = cases(60);
/** There is one rollout a day, starting after the first day, and none at the horizon. */
const ROLLOUTS = 59;

function site(change: string, host = ""): string {
  return `
horizon: 60d
clusters: {prod: {platform: plain, hosts: {host: {count: ${N}, ${host}}}}}
changes: {patches: {to: prod, every: 1d, first: 1d, takes: 1h, ${change}}}
services: {but-one: {needs: ${N - 1} of prod}}
`;
}

function patch(bug: string): string {
  return `failures: {bug: {repair: 10m, ${bug}}}`;
}

/**
 * Returns the number of hosts that each incident with the given `cause` took down, grouped by replication.
 */
function lossesBy(text: string, cause: string, { incidents, count }: Simulated): number[][] {
  const code = causeNames(compile(parseScenario(text, "test.yaml"))).indexOf(cause);
  const losses = Array.from({ length: count }, (): number[] => []);
  incidents.hosts_lost.forEach((lost, row) => {
    if (incidents.cause[row] === code) losses[incidents.replication[row]].push(lost);
  });
  return losses;
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

function expectShare(count: number, trials: number, share: number): void {
  expect(Math.abs(count - trials * share) / Math.sqrt(trials * share * (1 - share))).toBeLessThan(4);
}

test("on average p n s of n hosts fail per rollout, and a share p (1 - (1 - s)^n) of rollouts causes an incident", () => {
  const text = site(patch("chance: 20%, after: {40%: 3h, 60%: never}, noticed: never"));
  const losses = lossesBy(text, "patches bug", simulate(text, REPLICATIONS));
  expectMean(losses.map(sum), ROLLOUTS * N * 0.2 * 0.4);
  const missed = 0.6 * 0.6 * 0.6 * 0.6 * 0.6;
  expectShare(losses.flat().length, REPLICATIONS * ROLLOUTS, 0.2 * (1 - missed));
});

test("two hosts are down at once if one fails while the next is patched: in p (1 - (1 - s)^(n - 1)) of rollouts that stop at once", () => {
  const text = site(patch("chance: 20%, after: {30%: 20m, 70%: never}, noticed: 12h"));
  const outages = outagesBegun(simulate(text, REPLICATIONS));
  // Each of the first four hosts can fail while the next is patched, so one rollout can cause several
  // outages.
  expectMean(outages, ROLLOUTS * 0.2 * (N - 1) * 0.3);
  const stoppedAtOnce = site(patch("chance: 20%, after: {30%: 20m, 70%: never}, noticed: 0s"));
  // A rollout that stops at the first failure causes at most one outage. A failure of the fifth host causes
  // none.
  const missed = 0.7 * 0.7 * 0.7 * 0.7;
  expectMean(outagesBegun(simulate(stoppedAtOnce, REPLICATIONS)), ROLLOUTS * 0.2 * (1 - missed));
});

test("the number of hosts lost matches a race between noticing the bad patch and further failures", () => {
  const bug = patch("chance: 100%, after: {exponential: 2h}, noticed: {exponential: 1h}");
  const text = site(`atOnce: ${N}, ${bug}`);
  const losses = lossesBy(text, "patches bug", simulate(text, REPLICATIONS)).flat();
  // After the first failure, with j hosts left, the next fails at the rate j / 2h and the patch is noticed at
  // the rate 1 / 1h.
  let reached = 1;
  for (let lost = 1; lost <= N; lost++) {
    const next = (N - lost) / 2;
    expectShare(losses.filter((count) => count === lost).length, losses.length, reached / (next + 1));
    reached *= next / (next + 1);
  }
});

const operatorError = (chance: string) => `failures: {slip: {chance: ${chance}, when: patches, repair: 10m}}`;

test("each host under maintenance is lost with the probability of an operator error", () => {
  const text = site("", operatorError("5%"));
  const errors = lossesBy(text, "operator error", simulate(text, REPLICATIONS)).flat();
  expectShare(errors.length, REPLICATIONS * ROLLOUTS * N, 0.05);
  expect(new Set(errors)).toEqual(new Set([1]));
});

test("an operator error that hits another host is equally likely to hit each host", () => {
  const text = site("", operatorError("50%, hits: another"));
  const { incidents } = simulate(text, REPLICATIONS);
  const model = compile(parseScenario(text, "test.yaml"));
  const error = causeNames(model).indexOf("operator error");
  const hit = allComponentNames(model).map(
    (_, part) =>
      incidents.part.filter((failed, row) => failed === part && incidents.cause[row] === error).length,
  );
  const total = sum(hit);
  expectShare(total, REPLICATIONS * ROLLOUTS * N, 0.5);
  for (let host = 0; host < N; host++) expectShare(hit[host], total, 1 / N);
});
