/**
 * Scenario files of 0.1.0 run without conversion. They keep their names, accept overrides by their old paths,
 * report errors at their own lines, and list the values that are in effect.
 */

import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { editableSettingsOf } from "../../../../src/analysis/interactive/editable-settings.ts";
import { exportYaml } from "../../../../src/analysis/interactive/export-yaml.ts";
import {
  baselineValuesOf,
  checkParameterPathsExist,
} from "../../../../src/analysis/sweep/designs/design-scenarios.ts";
import { quantityOf } from "../../../../src/analysis/sweep/parameters/parameter.ts";
import { loadScenario } from "../../../../src/index.ts";
import { compile, parseScenario, parseVariants, ScenarioError } from "../../../../src/scenario/index.ts";
import { readWithPatch } from "../../../../src/scenario/load/load.ts";
import { scenarioWarnings } from "../../../../src/warnings/warnings.ts";
import { simulate } from "../../../support/simulate.ts";
import { FILE, TEXT } from "./expected.ts";

const open = (changes = {}, text = TEXT) => parseScenario(text, FILE, changes);
const lineOf = (text: string, part: string) => text.slice(0, text.indexOf(part)).split("\n").length;

function problemsOf(text: string): ScenarioError["problems"] {
  try {
    for (const resolved of parseVariants(text, FILE)) compile(resolved);
  } catch (error) {
    if (error instanceof ScenarioError) return error.problems;
    throw error;
  }
  return [];
}

test("a file of 0.1.0 keeps its name, its text and its run settings", () => {
  const resolved = parseScenario(TEXT, "elsewhere.yaml", { "services.api.precision": "5%" });
  expect([resolved.source.text, resolved.asWritten.text]).toEqual([TEXT, TEXT]);
  expect(resolved).toMatchObject({
    name: "site",
    runDefaults: { replications: 200, precision: { api: 0.05 } },
  });
  expect(compile(open({ name: "what if" })).name).toBe("what if");
});

test("a current file with a stray name key is not mistaken for a file of 0.1.0", () => {
  const text =
    "name: shop\nclusters: {prod: {platform: plain, hosts: {a: 3}}}\nservices: {all: {needs: prod}}\n";
  expect(problemsOf(text)).toMatchObject([{ line: 1, path: "name" }]);
});

test.each(["examples/convert/old.yaml", "test/regression/compat/scenario/fixtures/two-rooms.yaml"])(
  "%s opens with all its variants",
  (file) => {
    for (const resolved of parseVariants(readFileSync(file, "utf8"), file))
      expect(compile(resolved).services).not.toEqual([]);
  },
);

describe("variants", () => {
  const text = `${TEXT}variants:\n  larger: {clusters.prod.hosts.count: 6}\n  lean: {crews: {}}\n`;

  test("use old paths, and can replace a whole section", () => {
    const models = parseVariants(text, FILE, { horizon: "1d" }).map(compile);
    expect(
      models.map(({ name, hosts, crews, horizon }) => [name, hosts.length, crews.length, horizon]),
    ).toEqual([
      ["site", 7, 1, 86_400],
      ["larger", 9, 1, 86_400],
      ["lean", 7, 0, 86_400],
    ]);
  });

  test("have their errors at their own lines", () => {
    const wrong = text.replace("hosts.count: 6", "hosts.cuont: 6");
    expect(problemsOf(wrong)).toMatchObject([
      { line: lineOf(wrong, "cuont"), message: expect.stringContaining('did you mean "count"') },
    ]);
  });

  test.each(["test/regression/compat/scenario/fixtures/two-rooms.yaml", "scenarios/same-workload.yaml"])(
    "of %s can be removed by an override",
    (file) => {
      const [variant] = loadScenario(file).variants;
      expect(loadScenario(file, { variants: null }).variants).toEqual([]);
      expect(parseVariants(readFileSync(file, "utf8"), file, { variants: null })).toHaveLength(1);
      expect(loadScenario(file).variant(variant).with({ variants: null }).name).toBe(variant);
    },
  );
});

test.each([
  ["no-such-file.yaml", "ENOENT"],
  ["scenarios", "EISDIR"],
])("the error for %s has the system error code", (file, code) => {
  expect(() => loadScenario(file)).toThrow(expect.objectContaining({ name: "ScenarioError", code }));
});

test.each([
  ["cores: 16", "coers: 16", "clusters.prod.hosts.coers", 'did you mean "cores"'],
  ["mttr: 10m", "mttr: 10", "clusters.prod.hosts.failures.crash.mttr", "has no unit"],
  ["level: rack", "level: rakc", "domains.rack.level", 'did you mean "rack"'],
  ["in: [hall]", "in: [hlal]", "domains.rack.in", 'did you mean "hall"'],
  ["in: [hall]", "in: [rack]", "domains.rack.in", "in itself"],
  [
    "mttr: 1h}\nquorums",
    "mttr: 1h, crew: night}\nquorums",
    "clusters.edge.hosts.failures.crash.crew",
    '"night"',
  ],
  [
    "batch: {cpu: 2",
    "batch: {cpu: 99",
    "clusters.prod.instances.batch.cpu",
    "exceed the capacity of the largest host",
  ],
  ["storage: vsan}", "storage: filer}", "clusters.prod.instances.etcd-node.storage", 'no storage "filer"'],
  [
    "[etcd-node]}",
    "[etcd-node], over: hall}",
    "clusters.prod.rules.apart",
    "a separate room for each of 3 instances, but the cluster has only 2",
  ],
  [
    "maintenance: {every: 10d}",
    "recovery: {method: masakari}",
    "clusters.prod.recovery.method",
    "no recovery method",
  ],
  [
    "maintenance: {every: 10d}",
    "admission: {hosts: 4}",
    "clusters.prod.admission.hosts",
    "less than the number of hosts (4), but is 4",
  ],
  ["{quorum: etcd}", "{service: api}", "services.api.requires.0", "needs itself"],
  ["atLeast: 1}]}", "atLeast: 3}]}", "services.shop.requires.0", "requires 3 components"],
  ["[etcd-node]}", "[etcd-node, wroker]}", "clusters.prod.rules.apart.separate.1", 'did you mean "worker"'],
  ["[etcd-node]}", "[etcd-node], maxSkew: 2}", "clusters.prod.rules.apart.maxSkew", 'requires "spread"'],
  ["{instances: etcd-node}", "{instances: etcd-nod}", "quorums.etcd", 'did you mean "etcd-node"'],
  [
    "{every: 10d}",
    "{every: 10d, mistake: {probability: 1%, failure: crsh, of: host}}",
    "clusters.prod.maintenance.mistake.failure",
    'did you mean "crash"',
  ],
])("%s changed to %s is an error at its line", (from, to, path, message) => {
  const text = TEXT.replace(from, to);
  expect(problemsOf(text)).toMatchObject([
    { file: FILE, line: lineOf(TEXT, from), path, message: expect.stringContaining(message) },
  ]);
});

test("a setting that is not simulated changes nothing if its value matches the engine's behavior", () => {
  const same = {
    demandStep: "60m",
    "clusters.prod.hosts.storageNetwork": "shared",
    "clusters.prod.instances.worker.limit.cpu": "10GHz",
    "clusters.prod.placement.cpuWeight": 1,
    "clusters.prod.migration.progressTimeout": "never",
  };
  expect(compile(open(same))).toEqual(compile(open()));
});

test("operator errors in scripted maintenance are not simulated, which leaves the SLOs of that cluster open", () => {
  const mistake = { probability: "1%", failure: "crash", of: "host" };
  const changes = {
    "clusters.prod.maintenance.mistake": mistake,
    script: [{ at: "1d", maintain: "prod/host-01" }],
  };
  const openSlos = (more = {}) => {
    const { services } = compile(
      open({ ...changes, "services.edge.requires": [{ hosts: "edge" }], ...more }),
    );
    return services.flatMap(({ name, hasUnmodeledCauses }) => (hasUnmodeledCauses ? name : []));
  };
  expect([openSlos(), openSlos({ randomFaults: false })]).toEqual([["api", "shop"], []]);
});

test("a longer demand step runs with a warning at its line", () => {
  const text = `${TEXT}demandStep: 6h\n`;
  const resolved = open({}, text);
  const warnings = scenarioWarnings(resolved, compile(resolved));
  expect(warnings.filter(({ path }) => path === "demandStep")).toMatchObject([
    { line: lineOf(text, "demandStep"), path: "demandStep" },
  ]);
});

test("a warning points at the line of the rule in the old file", () => {
  const tenant = { count: 2, cluster: "prod", etcd: {}, api: {} };
  const resolved = open({ "clusters.prod.hosts.count": 3, hostedControlPlanes: { tenant } });
  expect(scenarioWarnings(resolved, compile(resolved))).toContainEqual(
    expect.objectContaining({ path: "clusters.prod.rules.apart", line: lineOf(TEXT, "apart:") }),
  );
});

test("with recovery by an operator, an instance is down for as long as the operator takes", () => {
  const downtime = (recovery: object) => {
    const script = [{ at: "1d", fail: "prod/host-01" }];
    const requires = ["worker", "batch"].map((instances) => ({ instances }));
    const pin = { pin: ["batch"], to: ["host-01"], strength: "should" };
    const changes = { randomFaults: false, horizon: "2d", script, "services.shop.requires": requires };
    const model = compile(
      open({ ...changes, "clusters.prod.rules.pin": pin, "clusters.prod.recovery": recovery }),
    );
    return Math.max(...simulate(model, 1).outages.duration_s);
  };
  const tenMinutes = 600;
  expect(downtime({})).toBeLessThan(tenMinutes);
  const slow = downtime({ by: "operator", operator: "5h" });
  expect(slow).toBeGreaterThan(5 * 3600);
  expect(slow).toBeLessThan(5 * 3600 + tenMinutes);
});

test("a host is located in its rack, but only depends on its power feeds", () => {
  const { hosts } = compile(open());
  expect(hosts[0].requirements.map(({ isIn }) => isIn)).toEqual([true, undefined]);
});

test("the listed values are those in effect", () => {
  const { values } = open({
    "clusters.prod.recovery": { by: "operator", isolationResponse: "power-off" },
    "clusters.prod.storage.vsan.rebuildsPerHost": 7,
    "domains.rack.effect": "cut-off",
    "quorums.etcd.electionTimeout": "5s",
  });
  const listed = (end: string) =>
    values
      .filter(({ path }) => path.endsWith(end))
      .map(({ path, value, origin }) => `${path}: ${value}, ${origin}`);
  expect(listed("prod.policies.recovery.by")).toEqual([
    "clusters.prod.policies.recovery.by: operator, set by you",
  ]);
  expect(listed(".election-timeout")).toEqual(["services.api.election-timeout: 5s, set by you"]);
  expect(listed(".heartbeat")).toEqual(["services.api.quorum.etcd.heartbeat: 100ms, default"]);
  expect(listed(".effect")).toEqual(["domains.rack.failures.outage.effect: cut-off, set by you"]);
  expect(listed(".rebuildsPerHost")).toEqual([
    "clusters.prod.storage.vsan.policies.rebuildsPerHost: 7, set by you",
  ]);
  expect(listed(".ha.isolation")).toEqual(["clusters.prod.recovery.ha.isolation: power-off, set by you"]);
});

test("a sweep accepts old paths, including those that the file leaves at their default", () => {
  const paths = [
    "clusters.prod.hosts.failures.crash.mttr",
    "clusters.prod.recovery.deadAfter",
    "clusters.prod.admission.hosts",
    "quorums.etcd.heartbeat",
  ];
  const parameters = paths.map((name) => ({ name, paths: [name], values: [] }));
  checkParameterPathsExist(parameters, open());
  expect(baselineValuesOf(parameters, open()).map((value) => value?.text)).toEqual([
    "10m",
    "15s",
    "1",
    "100ms",
  ]);
  expect(quantityOf("2.5GHz")).toEqual({ value: 2.5e9, unit: "Hz" });
});

test("the playground edits the migrated settings, and saves a file that opens again", () => {
  const { asWritten } = open({ "clusters.prod.hosts.count": 5 });
  const path = "clusters.prod.hosts.host.count";
  expect(editableSettingsOf(readWithPatch(asWritten, {}))).toContainEqual(
    expect.objectContaining({ path, value: "5" }),
  );
  const patched = readWithPatch(asWritten, { "clusters.prod.instances.worker.apart": "rack" });
  expect([patched.name, patched.runDefaults.replications]).toEqual(["site", 200]);
  expect(compile(patched)).toMatchObject({ hosts: { length: 8 }, rules: { length: 2 } });
  const edited = open({ "quorums.etcd.electionTimeout": "5s" });
  const { scenario } = exportYaml(edited, compile(edited), [
    { at: 60_000, verb: "fail", part: "rack-1", lasts: 600_000 },
  ]);
  expect(compile(open({}, scenario))).toMatchObject({
    quorums: [{ electionTimeout: 5 }],
    script: [{ at: 60 }],
  });
});

describe("what the current language writes differently", () => {
  const modelOf = (changes) => compile(open(changes));

  test("a reference keeps its kind if several kinds share the name", () => {
    const { services, instances } = modelOf({
      "domains.edge": { level: "room" },
      "clusters.prod.instances.shop-worker": {},
      "services.etcd.requires": [{ hosts: "edge" }],
      "services.shop.requires": [
        { domain: "edge" },
        { hosts: "edge" },
        { quorum: "etcd" },
        { instances: "worker" },
      ],
    });
    const parts = services[1].terms.map((term) => term.parts[0]);
    expect(parts.map(({ kind }) => kind)).toEqual(["domain", "host", "quorum", "instance"]);
    expect(instances[parts[3].index].name).toBe("prod/worker-1");
  });

  test("a quorum opens under a name that resembles a known kind, with timings that etcd would refuse", () => {
    const { quorums } = modelOf({
      quorums: { galeria: { members: { instances: "etcd-node" }, electionTimeout: "2m" } },
      "services.api.requires": [{ quorum: "galeria" }],
    });
    expect(quorums).toMatchObject([{ name: "galeria-quorum", electionTimeout: 120 }]);
  });

  test("a datastore with too few hosts for its witness needs as many votes as before", () => {
    const { stores } = modelOf({ "clusters.prod.hosts.count": 2, "clusters.prod.rules": {} });
    expect(stores).toMatchObject([{ replicas: 2, witnesses: 0, need: 2 }]);
  });

  test("a storage network limits rebuilds", () => {
    const { stores } = modelOf({ "clusters.prod.hosts.storageNetwork": "400Mbps" });
    expect(stores[0].rebuildBandwidth).toBe(50e6);
  });

  test("a rule over a level ignores other levels of the same kind", () => {
    const { rules } = modelOf({
      "domains.cage": { level: "cage" },
      "clusters.prod.hosts.in": ["cage", "rack"],
      "clusters.prod.rules.apart": { separate: ["worker"], over: "hall" },
    });
    expect(rules[0].places).toBe(2);
  });

  test("a redundancy covers all its domains, and not only the nearest", () => {
    const { hosts } = modelOf({ "domains.feed.in": ["hall"] });
    expect(hosts[0].requirements.at(-1)).toMatchObject({ need: 1, domains: { length: 2 } });
  });

  test("a group without a location stays outside the racks that the others share", () => {
    const { hosts } = modelOf({
      "clusters.edge.hosts.in": ["rack"],
      "clusters.edge.hosts.groups.spare": { count: 1, in: [] },
    });
    expect(hosts.slice(4).map(({ requirements }) => requirements.length)).toEqual([1, 1, 1, 0]);
  });

  test.each([
    [
      "a soft rule that keeps instances together",
      { "clusters.prod.rules.near": { together: ["worker"], strength: "should" } },
    ],
    [
      "a rule that keeps instances in one rack",
      { "clusters.prod.rules.near": { together: ["worker"], over: "rack" } },
    ],
    [
      "a rule that joins instances that must be apart",
      { "clusters.prod.rules.near": { together: ["etcd-node"] } },
    ],
    [
      "a preference on a platform without any",
      {
        "clusters.prod.platform": "openstack",
        "clusters.prod.rules.wish": { pin: ["worker"], to: ["rack-1"], strength: "should" },
      },
    ],
  ])("%s leaves the SLOs open", (_, changes) => {
    expect(modelOf(changes).services.map(({ hasUnmodeledCauses }) => hasUnmodeledCauses)).toEqual([
      true,
      true,
    ]);
  });
});

describe("a current file that includes one of 0.1.0", () => {
  const including = (old: string, variant?: string) =>
    parseScenario("include: old.yaml\nhorizon: 9d\n", "new.yaml", {}, { "old.yaml": old }, variant);

  test("has its model and its variants", () => {
    const old = `${TEXT}variants: {larger: {clusters.prod.hosts.count: 6}}\n`;
    expect(compile(including(old))).toEqual(compile(open({ name: "new", horizon: "9d" })));
    expect(compile(including(old, "larger")).hosts).toHaveLength(9);
  });

  test.each([
    ["cores: 16", "coers: 16"],
    ["in: [hall]", "in: [hlal]"],
    ["atLeast: 1}]}", "atLeast: 3}]}"],
  ])("reports %s changed to %s at its line", (from, to) => {
    expect(() => compile(including(TEXT.replace(from, to)))).toThrow(`old.yaml:${lineOf(TEXT, from)}:`);
  });
});
