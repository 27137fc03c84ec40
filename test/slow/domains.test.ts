/**
 * Checks the bundled scenarios that compare two, three and five failure domains against exact values. It
 * checks the values in each file's header, and simulates each file at higher failure rates, which give enough
 * outages for a precise comparison.
 */
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { answersIn } from "../regression/scenarios/answers.ts";
import { simulate, unavailability, zScore } from "../support/simulate.ts";
import { expectMean } from "../validation/closed-forms/expect-exact.ts";
import {
  type DomainHost,
  downShare,
  type Part,
  siteUnavailability,
  twoPlusOneUnavailability,
} from "../validation/oracles/shared-domains.ts";
import { stretchedUnavailability } from "../validation/oracles/stretched-storage.ts";

const HOUR = 3600;
const YEAR = 8760 * HOUR;

/**
 * The layout of one scenario file. `three` and `five` list how many members of each quorum are in each hall.
 * `pieces` lists the hall of each storage replica, followed by that of the witness.
 */
interface Layout {
  readonly file: string;
  /** The indices of the halls that are small witness sites. */
  readonly small?: readonly number[];
  readonly halls: number;
  readonly three: readonly number[];
  readonly five: readonly number[];
  readonly pieces: readonly number[];
  readonly copies: number;
}

const LAYOUTS: readonly Layout[] = [
  { file: "domains-two", halls: 2, three: [2, 1], five: [3, 2], pieces: [0, 1, 0], copies: 2 },
  {
    file: "domains-two-and-witness",
    halls: 3,
    small: [2],
    three: [1, 1, 1],
    five: [2, 2, 1],
    pieces: [0, 1, 2],
    copies: 2,
  },
  { file: "domains-three", halls: 3, three: [1, 1, 1], five: [2, 2, 1], pieces: [0, 1, 2], copies: 3 },
  { file: "domains-five", halls: 5, three: [1, 1, 1], five: [1, 1, 1, 1, 1], pieces: [0, 1, 2], copies: 3 },
];

interface Rates {
  readonly hall: Part;
  readonly small: Part;
  /** The independent failure modes of a quorum member's machine, which act in series. */
  readonly machine: readonly Part[];
}

/**
 * The rates that the scenario files state. A lognormal time with median m and 95th percentile q has the mean
 * m exp(s^2 / 2), where s = log(q / m) / 1.6449.
 */
const STATED: Rates = {
  hall: { meanUp: 20 * YEAR, meanDown: HOUR * Math.exp((Math.log(8) / 1.6448536) ** 2 / 2) },
  small: { meanUp: 2 * YEAR, meanDown: HOUR * Math.exp((Math.log(8) / 1.6448536) ** 2 / 2) },
  machine: [
    { meanUp: 10 * YEAR, meanDown: 750 },
    { meanUp: YEAR / -Math.log(0.92), meanDown: 24 * HOUR },
  ],
};

const FAST: Rates = {
  hall: { meanUp: 200 * HOUR, meanDown: 20 * HOUR },
  small: { meanUp: 100 * HOUR, meanDown: 20 * HOUR },
  machine: [
    { meanUp: 300 * HOUR, meanDown: 10 * HOUR },
    { meanUp: 500 * HOUR, meanDown: 20 * HOUR },
  ],
};

function exact(layout: Layout, rates: Rates) {
  const places = Array.from({ length: layout.halls }, (_, i) =>
    layout.small?.includes(i) ? rates.small : rates.hall,
  );
  const up = rates.machine.reduce((product, part) => product * (1 - downShare(part)), 1);
  const machine = { meanUp: up, meanDown: 1 - up };
  const members = (inHall: readonly number[]): DomainHost[] =>
    inHall.flatMap((count, hall) =>
      Array.from({ length: count }, () => ({ ...machine, requirements: [{ need: 1, domains: [hall] }] })),
    );
  const { pieces, copies } = layout;
  return {
    "three-members": siteUnavailability({ domains: places, hosts: members(layout.three), need: 2 }),
    "five-members": siteUnavailability({ domains: places, hosts: members(layout.five), need: 3 }),
    storage: stretchedUnavailability({ places, pieces, copies, need: 2 }),
  };
}

/** Returns the scenario `text` with the `FAST` rates, exponential repair times and a warm-up. */
function accelerated(text: string): string {
  const replaced = (from: string, to: string, whole: string): string => {
    if (!whole.includes(from)) throw new Error(`there is no ${from}`);
    return whole.replaceAll(from, to);
  };
  const repair = "repair: {median: 1h, p95: 8h}";
  let fast = replaced(`mtbf: 20y, ${repair}`, "mtbf: 200h, mttr: 20h", text);
  fast = fast.replaceAll(`mtbf: 2y, ${repair}`, "mtbf: 100h, mttr: 20h");
  const machine = "{from: none, crash: {mtbf: 300h, mttr: 10h}, hardware: {mtbf: 500h, mttr: 20h}}";
  fast = replaced("failures: hypervisor-host-default", `failures: ${machine}`, fast);
  return replaced("horizon: 50y", "horizon: 20500h\nwarmUp: 500h", fast);
}

/**
 * Returns each service's exact downtime per year in seconds, from header lines such as "# three-members: 8.0
 * min".
 */
function statedExactly(text: string): Map<string, number> {
  const units: Readonly<Record<string, number>> = { min: 60, s: 1, ms: 0.001 };
  const lines = text.matchAll(/^# {3}(?<service>[a-z-]+): (?<value>[\d.]+) (?<unit>min|s|ms)$/gm);
  return new Map(
    [...lines].map(({ groups }) => [
      groups?.service ?? "",
      Number(groups?.value) * units[groups?.unit ?? "s"],
    ]),
  );
}

describe.each(LAYOUTS)("the scenario $file", (layout) => {
  const text = readFileSync(`scenarios/${layout.file}.yaml`, "utf8");
  const values = Object.entries(exact(layout, STATED));

  test("states the exact downtime in its header", () => {
    const stated = statedExactly(text);
    for (const [service, value] of values) {
      const seconds = stated.get(service) ?? Number.NaN;
      expect(Math.abs(seconds / (value * YEAR) - 1), `${service}: ${value * YEAR} s`).toBeLessThan(0.02);
    }
  });

  test("has a stored answer that agrees with the exact values", () => {
    for (const { service, lower, upper } of answersIn(text)) {
      const value = 1 - (values.find(([name]) => name === service)?.[1] ?? Number.NaN);
      // Each 95 % interval is widened by three half-widths on each side, so that none of these few checks
      // fails by chance.
      const width = upper - lower;
      expect(value, service).toBeGreaterThan(lower - 1.5 * width);
      expect(value, service).toBeLessThan(upper + 1.5 * width);
    }
  });

  test("matches the exact values when it is simulated at high failure rates", () => {
    const fast = exact(layout, FAST);
    const result = simulate(accelerated(text), 150);
    ["three-members", "five-members", "storage"].forEach((service, index) => {
      expectMean(unavailability(result, index), fast[service as keyof typeof fast]);
    });
  });
});

test("the formula in the header of domains-two agrees with the general calculation", () => {
  const machine = 1 - STATED.machine.reduce((product, part) => product * (1 - downShare(part)), 1);
  const hall = downShare(STATED.hall);
  const formula = twoPlusOneUnavailability(hall, hall, machine);
  expect(exact(LAYOUTS[0], STATED)["three-members"] / formula).toBeCloseTo(1, 12);
  expect(exact(LAYOUTS[0], STATED).storage / hall).toBeCloseTo(1, 9);
});

describe("in the scenario domains-two-to-three", () => {
  const DAY = 24 * HOUR;
  const JOINS = 182 * DAY;
  const REPLICATIONS = 300;
  const hall: Part = { meanUp: 100 * DAY, meanDown: 8 * HOUR };

  // In this version, halls fail often, servers never fail, and hosts and instances start instantly.
  const text = [
    ["mtbf: 20y, repair: {median: 1h, p95: 8h}", "mtbf: 100d, mttr: 8h"],
    ["memory: 512GiB", "memory: 512GiB, start: 0s, failures: none"],
    ["memory: 256GiB", "memory: 256GiB, failures: none"],
    ["memory: 64GB, priority: high", "memory: 64GB, priority: high, start: 0s"],
    ["every: 90d, first: 15d", "every: 1000y, first: 900y"],
  ].reduce(
    (whole, [from, to]) => {
      if (!whole.includes(from)) throw new Error(`there is no ${from}`);
      return whole.replaceAll(from, to);
    },
    readFileSync("scenarios/domains-two-to-three.yaml", "utf8"),
  );
  const result = simulate(text, REPLICATIONS);
  const service = 2;

  /**
   * Returns the fraction of the time between `from` and `to` in which the quorum was down, for each
   * replication.
   */
  function downBetween(from: number, to: number): number[] {
    const down = new Array<number>(REPLICATIONS).fill(0);
    const { outages } = result;
    outages.start_s.forEach((start, row) => {
      if (outages.service[row] !== service) return;
      const end = start + outages.duration_s[row];
      const within = Math.max(0, Math.min(end, to) - Math.max(start, from));
      down[outages.replication[row]] += within / (to - from);
    });
    return down;
  }

  /**
   * Returns the share of a hall's downtime during which the quorum is down. The hall takes half of the hosts
   * with it, which is too many for automatic node remediation. Responders therefore start the members in the
   * other hall, with a median response time of 1 h and a 95th percentile of 8 h, unless the hall is back
   * sooner. For an exponential repair time with mean t, the share is 1 - E[exp(-response / t)].
   */
  function shareUntilResponse(): number {
    // In seconds: 30 to 45 until the node is not ready, and 300 more until it is unhealthy.
    const noticed = 337;
    const sigma = Math.log(8) / 1.6448536;
    const step = 0.01;
    let spared = 0;
    for (let z = -6; z < 6; z += step) {
      const response = noticed + HOUR * Math.exp(sigma * z);
      spared += (step * Math.exp(-(z ** 2) / 2 - response / hall.meanDown)) / Math.sqrt(2 * Math.PI);
    }
    return 1 - spared;
  }

  test("before the third hall joins, losing the hall with two members takes the quorum down until responders act", () => {
    // All halls start up, so the first ten mean repair times are skipped as a warm-up.
    const exact = downShare(hall) * shareUntilResponse();
    expect(Math.abs(zScore(downBetween(80 * HOUR, JOINS), exact))).toBeLessThan(3.5);
  });

  test("after the third hall joins, the quorum is down for less than a tenth of a hall's downtime", () => {
    const after = downBetween(JOINS + DAY, YEAR);
    const sum = after.reduce((total, share) => total + share, 0);
    expect(sum / REPLICATIONS).toBeLessThan(downShare(hall) / 10);
  });

  test("the third hall violates the spread rule only until a migration has started and finished", () => {
    const { replication, start_s, duration_s } = result.violations;
    const atTheChange = [...start_s.keys()].filter((row) => start_s[row] === JOINS);
    // The exceptions are replications in which a hall is down at that moment.
    expect(new Set(atTheChange.map((row) => replication[row])).size).toBeGreaterThan(0.95 * REPLICATIONS);
    const short = atTheChange.filter((row) => duration_s[row] > 0 && duration_s[row] < 15 * 60);
    expect(short.length).toBeGreaterThan(0.95 * REPLICATIONS);
  });
});
