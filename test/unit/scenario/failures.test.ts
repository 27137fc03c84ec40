/** Tests how failure modes are compiled: defaults, overrides of the defaults, common causes and triggers. */
import { describe, expect, test } from "vitest";
import { cumulativeHazard, mean } from "../../../src/kernel/distributions.ts";
import type { Model } from "../../../src/model/model.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";

const YEAR = 8760 * 3600;

const site = (host: string, domains = "rack: {count: 2}") => `
people: {engineers: {count: 1}, electricians: {count: 1}}
domains: {${domains}}
clusters:
  prod:
    platform: vsphere
    management: none
    hosts: {esx: {count: 4, cpu: 16, memory: 64GB, in: rack, ${host}}}
changes:
  patches: {to: prod, every: 30d}
`;
const model = (host: string, domains?: string): Model =>
  compile(parseScenario(site(host, domains), "s.yaml"));

/** Returns the failures per year and the mean time to repair, in hours, of the process `name`. */
function rate(compiled: Model, name: string): [number, number] {
  const found = compiled.processes.find((process) => process.name === name);
  if (found === undefined) throw new Error(`no ${name} among ${compiled.processes.map((p) => p.name)}`);
  return [YEAR / mean(found.lifetime), mean(found.repair) / 3600];
}
/** Returns the names of one host's failure processes, except those that occur only at startup. */
const names = (compiled: Model, host = "esx-01") =>
  compiled.processes
    .filter(({ name, atStart }) => name.includes(host) && atStart === undefined)
    .map(({ name }) => name);

describe("the default failure modes", () => {
  test("are overridden key by key", () => {
    const [before, after] = [model("age: 0s"), model("failures: {crash: {mtbf: 2y}}")];
    expect(names(after)).toEqual(["prod/esx-01 crash", "prod/esx-01 hardware"]);
    expect(rate(after, "prod/esx-01 crash")[0]).toBeCloseTo(0.5, 6);
    expect(rate(after, "prod/esx-01 crash")[1]).toBe(rate(before, "prod/esx-01 crash")[1]);
    expect(rate(after, "prod/esx-01 hardware")).toEqual(rate(before, "prod/esx-01 hardware"));
  });

  test.each([
    ["0%", /failures\.crash\.afr: 0% must be greater than zero/],
    ["[1%, 0%]", /failures\.crash\.afr\.1: 0% must be greater than zero/],
    ["seldom", /failures\.crash\.afr: "seldom"/],
  ])("reject the invalid rate %s at its path", (afr, message) => {
    expect(() => model(`failures: {crash: {afr: ${afr}}}`)).toThrow(message);
  });

  test("use the host's start time as the repair time of a crash", () => {
    expect(rate(model("start: 25m"), "prod/esx-01 crash")).toEqual([0.1, 25 / 60]);
    expect(rate(model("start: 25m, failures: {crash: {repair: 1h}}"), "prod/esx-01 crash")[1]).toBe(1);
    expect(names(model("start: 25m, failures: none"))).toEqual([]);
    expect(() => model("start: 25")).toThrow(/^\S+ clusters.prod.hosts.esx.start: 25 has no unit/);
    expect(() => model("start: 25")).not.toThrow(/repair:/);
  });

  test('can be removed with "none", individually or all at once', () => {
    expect(names(model("failures: {hardware: none}"))).toEqual(["prod/esx-01 crash"]);
    expect(names(model("failures: none"))).toEqual([]);
  });

  test("are extended by a custom failure mode, or replaced by it with `from: none`", () => {
    const psu = "psu: {afr: 1%, repair: 4h}";
    expect(names(model(`failures: {${psu}}`))).toHaveLength(3);
    expect(names(model(`failures: {from: none, ${psu}}`))).toEqual(["prod/esx-01 psu"]);
  });

  test("are replaced by those of a named field data set", () => {
    const lanl = names(model("failures: lanl-2005"));
    expect(lanl).not.toContain("prod/esx-01 crash");
    expect(names(model("failures: {from: lanl-2005, psu: {afr: 1%, repair: 4h}}"))).toHaveLength(
      lanl.length + 1,
    );
  });

  test("can be scaled together or individually, which changes rates and probabilities but not repair times", () => {
    const hazard = -Math.log(1 - 0.08);
    const allScaled = model("failures: 3x");
    expect(rate(allScaled, "prod/esx-01 crash")[0]).toBeCloseTo(0.3, 5);
    expect(rate(allScaled, "prod/esx-01 hardware")[0]).toBeCloseTo(3 * hazard, 5);
    expect(rate(allScaled, "prod/esx-01 hardware")[1]).toBe(
      rate(model("age: 0s"), "prod/esx-01 hardware")[1],
    );
    expect(
      allScaled.processes.find(({ name }) => name === "prod/esx-01 no-start")?.atStart?.chance,
    ).toBeCloseTo(0.03);
    const hardwareScaled = model("failures: {hardware: 0.5x}");
    expect(rate(hardwareScaled, "prod/esx-01 hardware")[0]).toBeCloseTo(hazard / 2, 5);
    expect(rate(hardwareScaled, "prod/esx-01 crash")[0]).toBeCloseTo(0.1, 5);
    const [lanl, doubled] = ["lanl-2005", "{from: 2x lanl-2005}"].map((from) => model(`failures: ${from}`));
    expect(rate(doubled, "prod/esx-01 node")[0] / rate(lanl, "prod/esx-01 node")[0]).toBeCloseTo(2, 5);
  });

  test("of a domain depend on its kind", () => {
    const compiled = model("age: 0s", "rack: {count: 2, needs: tor}, tor: {kind: switch}, array: {}");
    expect(rate(compiled, "rack-1 outage")[0]).toBeCloseTo(1 / 25, 6);
    expect(rate(compiled, "tor outage")[0]).toBeCloseTo(-Math.log(0.95), 4);
    expect(compiled.domains.map(({ name }) => name)).toContain("array");
  });
});

test("failure rates by year of age start at the component's age, and the last rate applies from then on", () => {
  const compiled = model("age: 1y, failures: {from: none, disk: {afr: [10%, 20%], repair: 1h}}");
  const [{ lifetime, age }] = compiled.processes.filter(({ owner }) => owner === "host");
  expect(age).toBe(YEAR);
  const hazard = (from: number) => cumulativeHazard(lifetime, from * YEAR, (from + 1) * YEAR);
  expect([0, 1, 5].map((from) => 1 - Math.exp(-hazard(from)))).toEqual([
    expect.closeTo(0.1, 6),
    expect.closeTo(0.2, 6),
    expect.closeTo(0.2, 6),
  ]);
});

test("mtbf accepts a mean time or a rate", () => {
  const modelWith = (mtbf: string) => model(`failures: {from: none, crash: {mtbf: ${mtbf}, repair: 1h}}`);
  for (const same of ["3 months", "4 per year", "4/y", "4 a year", "every 3 months", "once in 3 months"])
    expect(rate(modelWith(same), "prod/esx-01 crash")).toEqual([expect.closeTo(4, 6), 1]);
});

test("the first team repairs hosts by default, and a domain is repaired only by a team that it names", () => {
  const compiled = model("age: 0s", "rack: {count: 2, failures: {outage: {by: electricians}}}, feed: {}");
  const crews = (name: string) => compiled.processes.find((process) => process.name === name)?.crew;
  expect([crews("prod/esx-01 hardware"), crews("rack-1 outage"), crews("feed outage")]).toEqual([0, 1, -1]);
});

describe("a common cause", () => {
  const shared = (hits: string) =>
    model(`failures: {from: none, crash: {mtbf: 1y, repair: 1h, hits: ${hits}}}`);

  test("can take down a whole rack in 10% of failures without changing each host's total rate", () => {
    const { commonCauses, processes } = shared("{10%: rack}");
    const named = commonCauses.map((cause) => cause.processes.map((process) => processes[process].name));
    expect(named).toEqual([
      ["prod/esx-01 crash, common cause", "prod/esx-02 crash, common cause"],
      ["prod/esx-03 crash, common cause", "prod/esx-04 crash, common cause"],
    ]);
    const [independent] = processes.filter(({ owner }) => owner === "host");
    expect(YEAR / mean(independent.lifetime) + YEAR / mean(commonCauses[0].interval)).toBeCloseTo(1, 2);
  });

  test("can be a shock in each rack that hits each host with some probability", () => {
    const { commonCauses } = shared("{shocks: {mtbf: 5y, chance: 30%}, among: rack}");
    expect(commonCauses).toHaveLength(2);
    expect(mean(commonCauses[0].interval)).toBeCloseTo(5 * YEAR, 0);
  });
});

test("a triggered failure has no rate of its own, and its trigger must exist", () => {
  const surge = "failures: {from: none, surge: {chance: 5%, when: feed, after: 5m, repair: 1d}}";
  const compiled = model(surge, "rack: {count: 2, needs: feed}, feed: {}");
  expect(rate(compiled, "prod/esx-01 surge")[0]).toBe(0);
  expect(() => model("failures: {surge: {chance: 5%, when: fed, repair: 1d}}")).toThrow(/"fed"/);
});

describe("the trigger of a failure", () => {
  /** Returns each common cause, formatted as "triggering domains: affected processes". */
  function hits(domains: string, hosts: string): string[] {
    const text = `
domains: {${domains}}
clusters: {prod: {platform: plain, hosts: {esx: {count: 2, ${hosts}}}}}
`;
    const compiled = compile(parseScenario(text, "s.yaml"));
    return compiled.commonCauses.map(({ trigger, processes }) => {
      const after = trigger?.subjects.map((subject) => compiled.domains[subject].name);
      return `${after}: ${processes.map((process) => compiled.processes[process].name)}`;
    });
  }
  const heat = "failures: {from: none, heat: {chance: 10%, when: cooling, after: 5m, repair: 1d}}";

  test("is the matching domain in the host's room", () => {
    expect(hits("room: {count: 2}, cooling: {count: 2, in: room}", `in: room, ${heat}`)).toEqual([
      "cooling-1: prod/esx-01 heat",
      "cooling-2: prod/esx-02 heat",
    ]);
  });

  test("is a domain that the host depends on, wherever that is located", () => {
    const rooms = "room: {count: 2}, cooling: {count: 3}";
    expect(hits(rooms, `in: room, needs: 1 of cooling-2 + cooling-3, ${heat}`)).toEqual([
      "cooling-2,cooling-3: prod/esx-01 heat,prod/esx-02 heat",
    ]);
  });

  test("is any matching domain if none is nearer than the others", () => {
    expect(hits("room: {count: 2}, cooling: {count: 2}", `in: room, ${heat}`)).toEqual([
      "cooling-1,cooling-2: prod/esx-01 heat,prod/esx-02 heat",
    ]);
  });

  test("is also the nearest for domains: feeds trip each other within a room, or across rooms if each room has one", () => {
    const trip = "failures: {trip: {chance: 10%, when: feed, repair: 1h}}";
    expect(hits(`room: {count: 2}, feed: {count: 4, in: room, ${trip}}`, "in: room")).toEqual([
      "feed-1,feed-2: feed-1 trip,feed-2 trip",
      "feed-3,feed-4: feed-3 trip,feed-4 trip",
    ]);
    expect(hits(`room: {count: 2}, feed: {count: 2, in: room, ${trip}}`, "in: room")).toEqual([
      "feed-1,feed-2: feed-1 trip,feed-2 trip",
    ]);
  });
});
