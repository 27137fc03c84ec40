/** Bad patches and mistakes during maintenance: how many fail, how often two are out at once. */
import { expect, test } from "vitest";
import { causeNames, partNames } from "../../../src/model/parts.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { cases } from "../../support/cases.ts";
import { outagesBegun, type Simulated, simulate } from "../../support/simulate.ts";
import { expectMean } from "./expect-exact.ts";

const N = 5;
const REPLICATIONS = cases(60);
/** A round a day, the first after one; none at the horizon. */
const ROUNDS = 59;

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

/** Of one cause: hosts that each incident took down, by replication. */
function lossesBy(text: string, cause: string, { incidents, count }: Simulated): number[][] {
  const code = causeNames(compile(parseScenario(text, "test.yaml"))).indexOf(cause);
  const found = Array.from({ length: count }, (): number[] => []);
  incidents.hosts_lost.forEach((lost, row) => {
    if (incidents.cause[row] === code) found[incidents.replication[row]].push(lost);
  });
  return found;
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

function expectShare(count: number, of: number, share: number): void {
  expect(Math.abs(count - of * share) / Math.sqrt(of * share * (1 - share))).toBeLessThan(4);
}

test("of n hosts p n s fail per round, and a share p (1 - (1 - s)^n) of the rounds is an incident", () => {
  const text = site(patch("chance: 20%, after: {40%: 3h, 60%: never}, noticed: never"));
  const losses = lossesBy(text, "patches bug", simulate(text, REPLICATIONS));
  expectMean(losses.map(sum), ROUNDS * N * 0.2 * 0.4);
  const missed = 0.6 * 0.6 * 0.6 * 0.6 * 0.6;
  expectShare(losses.flat().length, REPLICATIONS * ROUNDS, 0.2 * (1 - missed));
});

test("two are out at once when a host fails while the next is worked on: p (1 - (1 - s)^(n - 1)) of the rounds", () => {
  const text = site(patch("chance: 20%, after: {30%: 20m, 70%: never}, noticed: 12h"));
  const rounds = outagesBegun(simulate(text, REPLICATIONS));
  // Each of the first four can do it, so a round can have several such outages.
  expectMean(rounds, ROUNDS * 0.2 * (N - 1) * 0.3);
  const only = site(patch("chance: 20%, after: {30%: 20m, 70%: never}, noticed: 0s"));
  // Stopped with the first failure, it has one at most: the last of the five does not count.
  const missed = 0.7 * 0.7 * 0.7 * 0.7;
  expectMean(outagesBegun(simulate(only, REPLICATIONS)), ROUNDS * 0.2 * (1 - missed));
});

test("notice races against the failures of the hosts that are left", () => {
  const bug = patch("chance: 100%, after: {exponential: 2h}, noticed: {exponential: 1h}");
  const text = site(`atOnce: ${N}, ${bug}`);
  const losses = lossesBy(text, "patches bug", simulate(text, REPLICATIONS)).flat();
  // After the first, with j left: the next at rate j / 2h, the notice at rate 1 / 1h.
  let reached = 1;
  for (let lost = 1; lost <= N; lost++) {
    const next = (N - lost) / 2;
    expectShare(losses.filter((count) => count === lost).length, losses.length, reached / (next + 1));
    reached *= next / (next + 1);
  }
});

const slip = (chance: string) => `failures: {slip: {chance: ${chance}, when: patches, repair: 10m}}`;

test("each host worked on is lost with the probability of a mistake", () => {
  const text = site("", slip("5%"));
  const errors = lossesBy(text, "operator error", simulate(text, REPLICATIONS)).flat();
  expectShare(errors.length, REPLICATIONS * ROUNDS * N, 0.05);
  expect(new Set(errors)).toEqual(new Set([1]));
});

test("a mistake hits each of the others alike", () => {
  const text = site("", slip("50%, hits: another"));
  const { incidents } = simulate(text, REPLICATIONS);
  const model = compile(parseScenario(text, "test.yaml"));
  const error = causeNames(model).indexOf("operator error");
  const hit = partNames(model).map(
    (_, part) =>
      incidents.part.filter((found, row) => found === part && incidents.cause[row] === error).length,
  );
  const all = sum(hit);
  expectShare(all, REPLICATIONS * ROUNDS * N, 0.5);
  for (let host = 0; host < N; host++) expectShare(hit[host], all, 1 / N);
});
