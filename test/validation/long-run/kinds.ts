/** A model with a closed form of its long run for every kind of schedule, lifetime and delayed detection. */
import { DAY, HOUR, YEAR } from "../../../src/text/units.ts";

const CRASH = "crash: {mtbf: 30d, repair: 1s}";
const CRASHES = YEAR / (30 * DAY);

/** The SLO allows nine tenths of the exact downtime, so "met" is always wrong. */
function kind(exact, { host = CRASH, count = 1, service = "", more = "" }) {
  const objective = (100 * (1 - (0.9 * exact) / YEAR)).toFixed(9);
  const text = `clusters: {prod: {platform: plain, hosts: {host: {count: ${count}, failures: {from: none, ${host}}}}}}
services: {app: {objective: ${objective}%, ${service || "needs: 1 of host"}}}
${more}`;
  return { text, exact };
}

const share = (down, up) => (YEAR * down) / (down + up);

/** Integrates `f` from 0 to `end` by the midpoint rule. */
function integral(f, end, steps = 20_000) {
  let total = 0;
  for (let i = 0; i < steps; i++) total += f(((i + 0.5) * end) / steps);
  return (total * end) / steps;
}

/** Solves the birth-death chain of 40 hosts, of which 30 are needed, and one person who repairs them. */
function busyTeam(days) {
  const weights = [1];
  for (let down = 0; down < 40; down++) weights.push((weights[down] * (40 - down) * days) / 365);
  const total = (some) => some.reduce((sum, weight) => sum + weight, 0);
  return kind((YEAR * total(weights.slice(11))) / total(weights), {
    host: `board: {mtbf: 1y, mttr: ${days}d}`,
    count: 40,
    service: "needs: 30 of host",
    more: "people: {ops: {count: 1}}",
  });
}

function change(days, settings = "", perRollout = 8 * HOUR) {
  const more = `changes: {work: {to: app, every: ${days}d, ${settings || "takes: 8h"}}}`;
  return kind((perRollout * 365) / days + CRASHES, { more });
}

function wear(lifetime, days) {
  return kind(share(8 * HOUR, days * DAY), { host: `wear: {${lifetime}, repair: 8h}` });
}

/** A fault that only a test finds is present for 1 - (1 - exp(-x)) / x of the time. */
function proofTest(days) {
  const x = days / 3650;
  return kind(YEAR * (1 + Math.expm1(-x) / x), {
    service: "needs: spare, coldStandby: true",
    more: `domains: {spare: {kind: array, failures: {from: none, latent: {mtbf: 10y, tested: ${days}d, repair: 1s}}}}`,
  });
}

const WEIBULL = "lifetime: {weibull: {shape: 3, scale: 3y}}";
const survives = (age) => Math.exp(-((age / (3 * YEAR)) ** 3));

/** Every failure restarts the host, so a cycle ends with the first of wear and a crash. */
function wearWithCrashes() {
  const up = integral((age) => survives(age) * Math.exp(-age / (2 * YEAR)), 12 * YEAR);
  const crashes = up / (2 * YEAR);
  return kind(share((1 - crashes) * 8 * HOUR + crashes, up), {
    host: `wear: {${WEIBULL}, repair: 8h}, crash: {mtbf: 2y, repair: 1s}`,
  });
}

/** The failures between two replacements are the renewal function, which solves M = F + M * dF. */
function replacedWear(years) {
  const steps = 1000;
  const failedBy = (step) => 1 - survives((step * years * YEAR) / steps);
  const renewals = [0];
  for (let n = 1; n <= steps; n++) {
    renewals[n] = failedBy(n);
    for (let k = 1; k < n; k++) renewals[n] += renewals[n - k] * (failedBy(k + 0.5) - failedBy(k - 0.5));
  }
  return kind((renewals[steps] * 8 * HOUR) / years + CRASHES, {
    service: `needs: host, failures: {wear: {${WEIBULL}, repair: 8h, renewed: swap}}`,
    more: `changes: {swap: {to: app, every: ${years}y}}`,
  });
}

const HEAVY_TAIL_MEAN = 300 * Math.exp((Math.log(72) / 1.644854) ** 2 / 2);
const PIECEWISE_MEAN = 3650 * -Math.expm1(-0.3) + 365 * Math.exp(-0.3);

export const LONG_RUN_KINDS = {
  "change every 30d": change(30),
  "change every 250d": change(250),
  "change every 3y": change(1095),
  "change every 10y": change(3650),
  "change with a window": change(500, "takes: 8h, hours: Sat 00:00..08:00"),
  "change that takes months": change(1095, "takes: 100d", 100 * DAY),
  "dormant defect": change(
    500,
    "failures: {bad: {chance: 50%, dormant: 100d, after: 0s, noticed: 0s, repair: 8h}}",
    4 * HOUR,
  ),
  "fixed lifetime of 30d": wear("lifetime: 30d", 30),
  "fixed lifetime of 200d": wear("lifetime: 200d", 200),
  "fixed lifetime of 10y": wear("lifetime: 10y", 3650),
  "fixed lifetime with a long repair": kind(share(60, 200), { host: "wear: {lifetime: 200d, repair: 60d}" }),
  "fixed lifetimes that end together": kind(share(8 * HOUR, 200 * DAY), {
    host: "wear: {lifetime: 200d, repair: 8h}",
    count: 2,
  }),
  "Weibull wear": wear("lifetime: {weibull: {shape: 3, mean: 3y}}", 1095),
  "Weibull wear of 10y": wear("lifetime: {weibull: {shape: 5, mean: 10y}}", 3650),
  "infant mortality": wear("lifetime: {weibull: {shape: 0.6, mean: 3y}}", 1095),
  "lognormal lifetime": wear("lifetime: {mean: 3y, p95: 6y}", 1095),
  "gamma lifetime": wear("lifetime: {gamma: {shape: 4, mean: 3y}}", 1095),
  "uniform lifetime": wear("lifetime: 2y..4y", 1095),
  "empirical lifetime": wear("lifetime: {empirical: [1y, 2y, 6y]}", 1095),
  "mixed lifetime": wear("lifetime: {50%: 1y, rest: {weibull: {shape: 3, mean: 5y}}}", 1095),
  "piecewise hazard": wear("lifetime: {hazard: [{until: 3y, mtbf: 10y}, {mtbf: 1y}]}", PIECEWISE_MEAN),
  "aging in two stages": wear("lifetime: {exponential: 1y}, after: 2y", 1095),
  "wear with a warning": wear(
    "lifetime: {weibull: {shape: 3, mean: 3y}}, warning: {share: 50%, ahead: 30d}",
    1095,
  ),
  "wear that crashes renew": wearWithCrashes(),
  "wear that is replaced every 2y": replacedWear(2),
  "wear that is replaced every 10y": replacedWear(10),
  "test every 30d": proofTest(30),
  "test every 240d": proofTest(240),
  "test every 4y": proofTest(1460),
  "test every 10y": proofTest(3650),
  "slow detection": kind(share(90, 2190), { host: "board: {mtbf: 6y, noticed: 89d, repair: 1d}" }),
  "slow repair of a pair": kind(share(60, 365) ** 2 / YEAR, {
    host: "board: {mtbf: 1y, mttr: 60d}",
    count: 2,
  }),
  "busy team": busyTeam(8),
  "overloaded team": busyTeam(12),
  "repair with a heavy tail": kind(share(HEAVY_TAIL_MEAN, YEAR), {
    host: "link: {mtbf: 1y, repair: {median: 5m, p95: 6h}}",
  }),
  "rare, long outage": kind(share(120, 300 * 365) + CRASHES, {
    host: `${CRASH}, fire: {mtbf: 300y, repair: 120d}`,
  }),
};
