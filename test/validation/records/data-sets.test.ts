/** Simulates each field data set, and compares the results with the statistics that its source reports. */
import { readdirSync, readFileSync } from "node:fs";
import { beforeAll, describe, expect, test } from "vitest";
import { FIELD_DATA } from "../../../src/catalog/field-data/index.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { durations, mean, outagesBegun, type Simulated, simulate } from "../../support/simulate.ts";
import { expectMean } from "../closed-forms/expect-exact.ts";

const HOUR = 3600;

/**
 * Returns a scenario with `count` independent hosts or domains of the given `kind`. Its one service needs all
 * the hosts, or the first domain.
 */
function site(kind: string, failures: string, { count = 1, horizon = "1y" } = {}): string {
  const isHost = kind === "host";
  return `
horizon: ${horizon}
${isHost ? "" : `domains: {thing: {kind: ${kind}, count: ${count}, failures: ${failures}}}`}
clusters:
  shop:
    platform: plain
    hosts: {host: {count: ${isHost ? count : 1}, failures: ${isHost ? failures : "none"}}}
services:
  first: {needs: ${isHost ? "shop" : "thing-1"}}
`;
}

/** Returns the number of simulated incidents for each cause, by name. */
function countsByCause(text: string, { incidents }: Simulated): Map<string, number> {
  const { causes } = compile(parseScenario(text, "s.yaml"));
  const counts = new Map(causes.map((cause) => [cause, 0]));
  for (const cause of incidents.cause) counts.set(causes[cause], (counts.get(causes[cause]) ?? 0) + 1);
  return counts;
}

/**
 * Returns one indicator per component and replication: 1 for each that had a failure, and 0 for the rest. The
 * ones come first.
 */
function failedInYear({ incidents, count }: Simulated, parts: number): number[] {
  const failed = new Set<number>();
  incidents.part.forEach((part, row) => {
    failed.add(incidents.replication[row] * 1e6 + part);
  });
  return Array.from({ length: count * parts }, (_, i) => (i < failed.size ? 1 : 0));
}

/**
 * Asserts that a count of independent `events` is within 4 standard errors of the Poisson mean `expected`.
 */
function expectPoisson(events: number, expected: number, label: string): void {
  const z = (events - expected) / Math.sqrt(expected);
  expect(Math.abs(z), `${label}: ${events} for ${expected.toFixed(0)}`).toBeLessThan(4);
}

describe("every data set", () => {
  test("is registered under the name of its file, which is unique and needs no quotes in YAML", () => {
    const files = readdirSync("src/catalog/field-data").filter(
      (file) => !["index.ts", "data-set.ts", "fact.ts"].includes(file),
    );
    const names = FIELD_DATA.map(({ name }) => name);
    expect([...names].sort()).toEqual(files.map((file) => file.replace(".ts", "")).sort());
    for (const name of names) expect(name).toMatch(/^[a-z][a-z0-9-]+$/);
  });

  test.each(FIELD_DATA.map((data) => [data.name, data] as const))(
    "is complete and valid: %s",
    (name, data) => {
      expect(data.citation.length).toBeGreaterThan(20);
      for (const text of [...data.says, ...data.leavesOut]) expect(text.length).toBeGreaterThan(10);
      for (const [kind, failures] of Object.entries(data.kinds)) {
        const failuresFor = (owner: string) => `failures: ${owner === kind ? name : "none"}`;
        const software = `
clusters: {c: {platform: kind, hosts: {h: {failures: none}}, instances: {vm: {${failuresFor("instance")}}}}}
changes: {release: {to: shop, every: 7d, ${failuresFor("change")}}}
services: {shop: {needs: vm, ${failuresFor("service")}}}`;
        const { processes } = compile(
          parseScenario(software.includes(name) ? software : site(kind, name), "s.yaml"),
        );
        expect(processes.length).toBe(Object.keys(failures).length);
      }
    },
  );
});

describe("google-cluster-year", () => {
  const text = readFileSync("scenarios/google-cluster-year.yaml", "utf8");
  const years = 12;
  let result: Simulated;
  beforeAll(() => {
    result = simulate(text, years);
  });

  test("has as many events of each kind as the source talk reports, within the Poisson error", () => {
    const counts = countsByCause(text, result);
    const yearly = {
      "host machine": 1000,
      "rack outage": 20,
      "tor packet-loss": 5,
      "power outage": 1,
      "row move": 1,
      "cooling overheating": 0.5,
      "network maintenance": 4,
      "router reload": 12,
      "router failure": 3,
    };
    expect([...counts.keys()].sort()).toEqual(Object.keys(yearly).sort());
    for (const [cause, number] of Object.entries(yearly)) {
      expectPoisson(counts.get(cause) ?? 0, number * years, cause);
    }
  });

  test("takes down as many machines per event as the source talk reports", () => {
    const { causes } = compile(parseScenario(text, "s.yaml"));
    const maxHostsLost = (cause: string) => {
      const index = causes.indexOf(cause);
      return Math.max(
        ...result.incidents.hosts_lost.filter((_, row) => result.incidents.cause[row] === index),
      );
    };
    expect(maxHostsLost("host machine")).toBe(1);
    expect(maxHostsLost("rack outage")).toBe(40);
    expect(maxHostsLost("tor packet-loss")).toBe(40);
    for (const cause of ["power outage", "row move"]) {
      expect(maxHostsLost(cause)).toBeGreaterThanOrEqual(500);
      expect(maxHostsLost(cause)).toBeLessThanOrEqual(1000);
    }
    expect(maxHostsLost("cooling overheating")).toBeGreaterThan(1900);
  });

  test("has events that last as long as the source talk reports: 1 to 6 h, 6 h, 1 to 2 days, 30 min, 2 min and 1 h", () => {
    const { causes } = compile(parseScenario(text, "s.yaml"));
    const ranges: [string, number, number][] = [
      ["power outage", 6, 6],
      ["row move", 6, 6],
      ["cooling overheating", 24, 48],
      ["network maintenance", 0.5, 0.5],
      ["router reload", 2 / 60, 2 / 60],
      ["router failure", 1, 1],
      ["rack outage", 1, 6],
    ];
    for (const [cause, minHours, maxHours] of ranges) {
      const index = causes.indexOf(cause);
      const recoveries = [...result.incidents.recovery_s]
        .filter((_, row) => result.incidents.cause[row] === index && result.incidents.hosts_lost[row] >= 30)
        .filter((seconds) => !Number.isNaN(seconds))
        .sort((a, b) => a - b);
      // An overlapping failure can keep a machine down for longer, so only the quartiles are checked.
      const [low, high] = [0.25, 0.75].map((p) => recoveries[Math.floor(p * recoveries.length)] / HOUR);
      expect(low, cause).toBeGreaterThanOrEqual(0.99 * minHours);
      expect(high, cause).toBeLessThanOrEqual(1.2 * maxHours);
    }
  });
});

test("lanl-2005: a node runs for 1,780 h on average and is then down for 5.92 h", () => {
  const result = simulate(site("host", "lanl-2005", { horizon: "40y" }), 100);
  const repairs = durations(result);
  expect(repairs.length).toBeGreaterThan(17_000);
  // The lognormal's mean of 5.93 h differs from the archive's 5.92 h only because its percentile is rounded.
  // The standard error is 5.5 / sqrt(19,000).
  expect(Math.abs(mean(repairs) / HOUR / 5.92 - 1)).toBeLessThan(4 * 0.02);
  // Half of the repairs are shorter than the median of 1.05 h.
  const shorter = repairs.filter((seconds) => seconds < 1.05 * HOUR).length;
  expect(Math.abs(shorter - repairs.length / 2) / Math.sqrt(repairs.length / 4)).toBeLessThan(4);
  // The hazard rate decreases, so new nodes fail more often, and there are slightly more failures than the
  // horizon divided by the mean cycle time.
  const perNode = outagesBegun(result);
  expect(mean(perNode) / ((40 * 8760) / 1785.9)).toBeGreaterThan(0.96);
  expect(mean(perNode) / ((40 * 8760) / 1785.9)).toBeLessThan(1.05);
});

describe("microsoft-servers-2010", () => {
  const text = site("host", "microsoft-servers-2010", { count: 2000 });
  const result = simulate(text, 20);

  test("8 % of the servers need at least one repair in a year", () => {
    expectMean(failedInYear(result, 2000), 0.08, 0.03);
  });

  test("78 % of the repairs replace a disk", () => {
    const counts = countsByCause(text, result);
    const [disks, others] = ["host disk", "host other"].map((cause) => counts.get(cause) ?? 0);
    const share = disks / (disks + others);
    expect(Math.abs(share - 0.78) / Math.sqrt((0.78 * 0.22) / (disks + others))).toBeLessThan(4);
  });

  test("a disk failure loses the host's data, and other failures do not", () => {
    const { processes } = compile(parseScenario(site("host", "microsoft-servers-2010"), "s.yaml"));
    expect(processes.map(({ name, diskLoss }) => [name, diskLoss])).toEqual([
      ["shop/host-01 disk", 1],
      ["shop/host-01 other", 0],
    ]);
  });
});

describe("google-storage-2010", () => {
  const result = simulate(site("host", "google-storage-2010", { horizon: "20y" }), 200);

  test("between 5 % and 10 % of node outages last longer than 15 min", () => {
    const long = durations(result).filter((seconds) => seconds > 900).length;
    const share = long / durations(result).length;
    const error = Math.sqrt((share * (1 - share)) / durations(result).length);
    expect(share + 4 * error).toBeLessThan(0.1);
    expect(share).toBeGreaterThan(0.05);
  });

  test("a node fails every 4.3 months, and a rack every 10.2 years", () => {
    expectMean(outagesBegun(result), (20 * 12) / 4.3);
    const racks = simulate(site("rack", "google-storage-2010", { horizon: "102y", count: 2 }), 100);
    expectMean(outagesBegun(racks), 10);
  });

  test("with a beta factor, 37 % of node failures occur in bursts within a rack", () => {
    const text = `
horizon: 10y
domains: {rack: {count: 5, failures: none}}
clusters:
  shop:
    platform: plain
    hosts:
      node:
        count: 50
        in: rack
        failures: {from: google-storage-2010, node: {hits: {beta: 37%, among: rack}}}
services: {all: {needs: shop}}
`;
    const { incidents } = simulate(text, 30);
    let alone = 0;
    let inBursts = 0;
    for (const hosts of incidents.hosts_lost) {
      if (hosts > 1) inBursts += hosts;
      else alone += hosts;
    }
    // A burst of 10 nodes is a single independent event, and the sample has about 5,000 of them.
    expect(Math.abs(inBursts / (alone + inBursts) - 0.37)).toBeLessThan(0.02);
  });
});

test.each([
  ["switch", 0.05],
  ["network", 0.1],
  ["load-balancer", 0.2],
])("network-2011: a %s fails within a year with probability %d", (kind, share) => {
  const text = site(kind, "network-2011", { count: 2000 });
  const result = simulate(text, 20);
  expectMean(failedInYear(result, 2000), share, 0.03);
});

test("disk-drive-stats: 1.57 % of drives fail in a year, and 17 % of hosts with 12 drives lose at least one", () => {
  const singleDrive = simulate(site("host", "disk-drive-stats", { count: 5000 }), 20);
  expectMean(failedInYear(singleDrive, 5000), 0.0157, 0.03);
  const twelve = "{from: disk-drive-stats, disk: {count: 12, effect: {91.7%: down, 8.3%: destroyed}}}";
  const twelveDrives = simulate(site("host", twelve, { count: 2000 }), 20);
  expectMean(failedInYear(twelveDrives, 2000), 1 - (1 - 0.0157) ** 12, 0.02);
});

test("hypervisor-host-default equals the default failures of a host, except for no-start", () => {
  const failures = "clusters.prod.hosts.host.failures";
  const text = readFileSync("scenarios/opencenter-vsphere.yaml", "utf8");
  const load = (changes = {}) => parseScenario(text, "s.yaml", changes);
  const [crash] = load().values.filter(({ path }) => path === `${failures}.crash.mtbf`);
  expect(crash.origin).toBe("platform default");
  const named = load({ [failures]: "hypervisor-host-default" });
  expect(compile(named).processes).toEqual(compile(load({ [failures]: { "no-start": "none" } })).processes);
});

test("meta-gpu-2024: 2,048 hosts with 8 GPUs each have 419 interruptions in 54 days", () => {
  const text = site("host", "{from: meta-gpu-2024, interruption: {repair: 1s}}", {
    count: 2048,
    horizon: "54d",
  });
  const runs = 20;
  expectPoisson(simulate(text, runs).incidents.cause.length, 419 * runs, "interruptions");
});

test("uptime-survey-2024: 53 % of sites have an outage in three years, and power causes 54 % of outages", () => {
  const text = site("site", "uptime-survey-2024", { horizon: "3y", count: 500 });
  const result = simulate(text, 20);
  expectMean(failedInYear(result, 500), 0.53, 0.03);
  const counts = countsByCause(text, result);
  const [power, other] = ["thing power", "thing other"].map((cause) => counts.get(cause) ?? 0);
  expect(Math.abs(power / (power + other) - 0.54) / Math.sqrt((0.54 * 0.46) / (power + other))).toBeLessThan(
    4,
  );
});
