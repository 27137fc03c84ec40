/** What goes wrong at certain moments only, and seldom, against exact values: mistakes, bad patches and lost disks. */
import { test } from "vitest";
import { cases } from "../../support/cases.ts";
import { totals, unavailability } from "../../support/simulate.ts";
import { simulateBranches } from "../../support/simulate-branches.ts";
import { expectMean } from "../closed-forms/expect-exact.ts";
import { memberDisks } from "../oracles/quorum-member-disks.ts";

const HISTORIES = cases(20);
const PRECISION = 0.12;

const N = 5;
/** A round a day, the first after one; none at the horizon. */
const ROUNDS = 59;

const patched = (host: string, patches: string) => `
horizon: 60d
clusters: {prod: {platform: plain, hosts: {host: {count: ${N}, failures: {${host}}}}}}
changes: {patches: {to: prod, every: 1d, first: 1d, takes: 1h, failures: {${patches}}}}
services: {but-one: {needs: ${N - 1} of prod}}
`;

test("a host fails by a bad patch while the next is worked on", () => {
  const text = patched("", "bug: {repair: 10m, chance: 0.001%, after: {30%: 20m, 70%: never}, noticed: 12h}");
  const result = simulateBranches(text, HISTORIES);
  expectMean(totals(result, "outages"), ROUNDS * 1e-5 * (N - 1) * 0.3, PRECISION);
  expectMean(totals(result, "downtime_s"), ROUNDS * 1e-5 * (N - 1) * 0.3 * 600, PRECISION);
});

test("another host is hit by mistake", () => {
  const text = patched(
    "slip: {chance: 0.001%, when: patches, hits: another, repair: {exponential: 10m}}",
    "",
  );
  const result = simulateBranches(text, HISTORIES);
  expectMean(totals(result, "downtime_s"), ROUNDS * N * 1e-5 * 600, PRECISION);
});

test("disks that are seldom lost with a failure, two of three at a time", () => {
  const result = simulateBranches(
    `
horizon: 6500h
warmUp: 500h
clusters:
  site:
    platform: plain
    hosts:
      host: {count: 3, failures: {disk: {mtbf: 1000h, mttr: 0s, effect: {99.9%: down, 0.1%: destroyed}}}}
services: {api: {quorum: {etcd: site}}}
`,
    3 * HISTORIES,
    {
      policies: {
        quorum: {
          electionTimeout: "0s",
          voteWindow: "0s",
          settle: "0s",
          patience: "never",
          replacement: { exponential: "20h" },
          restore: { exponential: "60h" },
        },
      },
    },
  );
  const exact = memberDisks({
    n: 3,
    crashRate: 1e-12,
    repairRate: 1,
    diskLossRate: 1e-6,
    replacementRate: 1 / 20,
    restoreRate: 1 / 60,
  });
  // Where two are lost in short order decides, and there are few such branches.
  expectMean(unavailability(result), exact.unavailability, 2 * PRECISION);
});
