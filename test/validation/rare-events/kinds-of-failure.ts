/**
 * Generates a model for each kind of failure in the schema, with its long-run downtime. A service
 * needs some of a few VMs, which never restart. Its frequent glitches make a short run look precise.
 */
import { sumBy } from "../../../src/statistics/sum.ts";
import { binomial, choose, tailUnavailability } from "../oracles/k-of-n.ts";
import { byAlpha, byBeta, byGreekLetters } from "../oracles/shared-failures.ts";

const HOURS = 8760;
const range = (from, to) => Array.from({ length: Math.max(0, to - from + 1) }, (_, i) => from + i);

/** `repair` is the mean in hours, and `hit` is the chance of each random victim. */
export const GROUPS = [
  { need: 1, members: 2, repair: 168, hit: 0.02 },
  { need: 2, members: 3, repair: 168, hit: 0.02 },
  { need: 4, members: 7, repair: 840, hit: 0.05 },
];

/** The hours in a step of the numerical integrations. */
const STEP = 2;

/**
 * Integrates the first year's downtime of independent hosts by the renewal equation. `failedBy` takes an age
 * in years.
 */
const renewal =
  (failedBy) =>
  ({ need, members, repair }) => {
    const steps = HOURS / STEP;
    const inStep = range(0, steps).map((i) => failedBy((i + 1) / steps) - failedBy(i / steps));
    const renewed = [1];
    const stays = Math.exp(-STEP / 2 / repair);
    let [down, share] = [0, 0];
    for (let i = 0; i < steps; i++) {
      let failing = 0;
      for (let start = 0; start <= i; start++) failing += renewed[start] * inStep[i - start];
      share += tailUnavailability(members, need, stays * down + failing / 2) / steps;
      const left = stays * stays * down + stays * failing;
      renewed.push(down + failing - left);
      down = left;
    }
    return share;
  };

/**
 * Integrates the Markov chain of the members that are down, for events at a yearly `rate` with random
 * victims. The first of two years lets it settle.
 */
const randomVictims =
  (rate) =>
  ({ need, members, repair, hit }) => {
    const steps = 10 * HOURS;
    let chances = range(0, members).map((down) => Number(down === 0));
    let share = 0;
    const jumps = chances.map((_, down) =>
      range(0, members - down).map((k) => binomial(members - down, k, hit)),
    );
    for (let i = -steps; i < steps; i++) {
      const next = [...chances];
      for (const [down, chance] of chances.entries()) {
        const [struck, repaired] = [(chance * rate) / steps, (chance * down) / repair / 10];
        next[down] -= struck + repaired;
        if (down > 0) next[down - 1] += repaired;
        for (const [k, jump] of jumps[down].entries()) next[down + k] += struck * jump;
      }
      chances = next;
      if (i >= 0) share += sumBy(range(members - need + 1, members), (down) => chances[down]) / steps;
    }
    return share;
  };

/** Sums the events that break the group at once. At these rates, their overlaps add less than 0.3 %. */
const joint =
  (ratesOf) =>
  ({ need, members }, hosts) => {
    const rates = ratesOf(hosts, 1 / 100);
    const breaking = sumBy(range(1, hosts), (size) =>
      sumBy(
        rates[size - 1] > 0
          ? range(Math.max(members - need + 1, size - hosts + members), Math.min(size, members))
          : [],
        (hits) => rates[size - 1] * choose(members, hits) * choose(hosts - members, size - hits),
      ),
    );
    return (breaking * 4) / HOURS;
  };

/** A failure of independent hosts. In the long run, only its mean lifetime in `years` matters. */
const timed = (keys, years) => ({
  mode: ({ repair }) => `${keys}, mttr: ${repair}h`,
  share: ({ need, members, repair }) => tailUnavailability(members, need, repair / (years * HOURS + repair)),
});
const lifetime = (value, years, more = "") => timed(`lifetime: ${value}, renewed: repair${more}`, years);
const struck =
  (keys) =>
  ({ repair, hit }) =>
    `${keys.replace("HIT", `${100 * hit}%`)}, mttr: ${repair}h`;
const shared = (model, ratesOf) => ({
  mode: () => `mtbf: 100y, mttr: 4h, hits: {${model}}`,
  share: joint(ratesOf),
});
const hazard = (keys) => ({
  mode: struck("mtbf: 1e6y"),
  hazards: ({ hit }) => `flood: {fail: c, mode: rare, chance: ${100 * hit}%, ${keys}}`,
  share: randomVictims(1 / 2),
});
const CHILLER = "chiller: {kind: batch, failures: {from: none, trip: {mtbf: 2y, repair: 1h}}}";
const ALPHA = [0.7, 0.1, 0.1, 0.1];

/** The kinds, named by their key in the schema. `share` is the exact unavailability without the glitches. */
export const KINDS = {
  mtbf: timed("mtbf: 10y", 10),
  afr: timed("afr: 10%", -1 / Math.log(0.9)),
  fit: timed("fit: 10000", 1e5 / HOURS),
  count: timed("mtbf: 20y, count: 2", 10),
  exponential: lifetime("{exponential: 10y}", 10),
  hazard: lifetime("{hazard: [{until: 0.5y, mtbf: 20y}, {mtbf: 5y}]}", 20 - 15 * Math.exp(-0.5 / 20)),
  // The mean of a Weibull distribution is its scale times Γ(1 + 1 / shape).
  renewed: lifetime("{weibull: {shape: 3, scale: 2y}}", 2 * 0.89298),
  warning: lifetime("{weibull: {shape: 1.2, scale: 6y}}", 6 * 0.94066, ", warning: {share: 30%, ahead: 1h}"),
  weibull: lifetime("{weibull: {shape: 0.5, scale: 100y}}", 100 * 2),
  gamma: lifetime("{gamma: {shape: 2, scale: 2y}}", 4),
  lognormal: lifetime("{median: 4y, p95: 20y}", 4 * Math.exp((Math.log(5) / 1.6448536) ** 2 / 2)),
  uniform: lifetime("0s..10y", 5),
  empirical: lifetime(`{empirical: [100d${", 9y".repeat(19)}]}`, (100 / 365 + 19 * 9) / 20),
  // A lifetime that may never end has no long run, so it keeps the value of the first year.
  lifetime: { ...lifetime("{10%: 0s..1y, 90%: never}", Infinity), share: renewal((age) => 0.1 * age) },
  after: lifetime("{exponential: 2y}", 4, ", after: {exponential: 2y}"),
  shocks: {
    mode: struck("mtbf: 1e6y, hits: {shocks: {mtbf: 2y, chance: HIT}}"),
    share: randomVictims(1 / 2),
  },
  beta: shared("beta: 10%", (hosts, total) => byBeta(hosts, 0.1, total)),
  alpha: shared(`alpha: [70%, 10%, 10%, 10%]`, (hosts, total) =>
    byAlpha([...ALPHA, ...Array(hosts - ALPHA.length).fill(0)], total),
  ),
  mgl: shared("mgl: [30%, 50%, 50%]", (hosts, total) => byGreekLetters(hosts, [0.3, 0.5, 0.5], total)),
  acrossGroups: {
    ...shared("beta: 10%, acrossGroups: true", (hosts, total) => byBeta(hosts, 0.1, total)),
    hostGroups: ["old", "new"],
  },
  fail: hazard("mtbf: 2y"),
  in: { ...hazard("mtbf: 2y, in: room"), domains: "room: {failures: none}", place: "in: room," },
  per: { ...hazard("mtbf: 2y, per: room"), domains: "room: {failures: none}", place: "in: room," },
  mode: { ...hazard("when: chiller"), domains: CHILLER },
  when: {
    mode: struck("chance: HIT, when: chiller"),
    domains: CHILLER,
    share: randomVictims(1 / 2),
  },
  chance: {
    mode: struck("chance: HIT"),
    domains: "room: {failures: {from: none, power: {mtbf: 2y, repair: 1s}}}",
    place: "in: room,",
    share: (group) => randomVictims(1 / 2)(group) + 0.5 / HOURS / 3600,
  },
};

/** Returns a scenario, and its exact downtime in seconds. Its error budget is 70 % of that downtime. */
export function modelOfKind(kind, group, hosts) {
  const { mode, share, hazards, domains = "", place = "", hostGroups = ["host"] } = KINDS[kind];
  const settings = `{count: ${hosts / hostGroups.length}, ${place} failures: {from: none, rare: {${mode(group)}}}}`;
  const harm = HOURS * 3600 * share(group, hosts);
  const exact = 1.05 * harm;
  const objective = (100 * (1 - (0.7 * exact) / (HOURS * 3600))).toFixed(13);
  const text = `
domains: {${domains}}
hazards: {${hazards?.(group) ?? ""}}
clusters:
  c:
    platform: plain
    recovery: none
    hosts: {${hostGroups.map((name) => `${name}: ${settings}`).join(", ")}}
    instances: {m: {count: ${group.members}, apart: host}}
services:
  s:
    needs: ${group.need} of m
    objective: ${objective}%
    failures: {glitch: {mtbf: 73d, repair: ${(harm / 100).toFixed(12)}s}}`;
  return { text, exact };
}
