/**
 * Checks DaemonSets, rules between workloads, start dependencies and calls against Kubernetes' documented
 * rules.
 */
import { describe, expect, test } from "vitest";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { scenarioWarnings } from "../../../src/warnings/warnings.ts";
import { Drill, fail, HOUR } from "../../support/drill.ts";

const site = (workloads: string, services: string, nodes = "node: {count: 3, start: 0s}") => `horizon: 1d
domains: {registry: {kind: software}}
clusters: {k8s: {platform: kubernetes, hosts: {${nodes}}, instances: {${workloads}}}}
services: {${services}}`;
const nodesOf = (drill: Drill, pods: string) => pods.split(" ").map((pod) => drill.hostOf(pod));

describe("a DaemonSet", () => {
  const agents = site(
    "agent: {kind: DaemonSet, in: [node-1, node-3], start: 20s}",
    "s: {needs: all of agent}",
  );

  test("has one pod on each permitted node, which a drain ignores", () => {
    const drill = new Drill(agents, ["{at: 1h, drain: node-1}"]).at(2 * HOUR);
    expect(nodesOf(drill, "agent-1 agent-2")).toEqual(["node-01", "node-03"]);
    expect(drill.model.instances).toHaveLength(2);
    expect(drill.durations("s")).toEqual([]);
  });

  test.each([fail("node-1", HOUR, 2 * HOUR), "{at: 1h, maintain: node-1, for: 2h}"])(
    "waits for its node: %s",
    (line) => {
      expect(new Drill(agents, [line]).durations("s")).toEqual([2 * HOUR + 20]);
    },
  );

  test("replaces a pod on its cordoned node", () => {
    expect(
      new Drill(agents, ["{at: 1h, drain: node-1}", "{at: 2h, delete: agent-1}"]).durations("s"),
    ).toEqual([2 + 20]);
  });
});

describe("a rule between workloads", () => {
  const UNEVEN = "big: {cpu: 64, memory: 256GB}, node: {count: 2, cpu: 2, memory: 8GB}";
  const three = (keys: string) =>
    [..."abc"].map((name) => `${name}: {cpu: 1, tags: mon, ${keys}}`).join(", ");

  test.each([
    ["", 1],
    ["apart: {over: host, among: mon}", 3],
    ["preferApart: {over: host, among: [a, b, c]}", 3],
    ["spread: {over: host, among: mon, strict: true}", 3],
    ["spread: {over: host, among: mon}", 3],
  ])("%j uses %i nodes", (rule, nodes) => {
    const drill = new Drill(site(three(rule), "s: {needs: 2 of mon}", UNEVEN), []);
    expect(new Set(nodesOf(drill, "a-1 b-1 c-1")).size).toBe(nodes);
  });

  test("keeps away a pod that has no rule itself, but not the workload's own", () => {
    const drill = new Drill(
      site("a: {count: 2, in: big, apart: {over: host, among: b}}, b: {in: big}", "s: {needs: b}", UNEVEN),
      [],
    );
    expect(nodesOf(drill, "a-1 a-2 b-1")).toEqual(["big-01", "big-01", "nowhere"]);
  });

  test("lets a drain evict only as many pods as the shared budget allows", () => {
    const outagesWith = (among: string) => {
      const pods = three(`in: {node-1: 1}, start: 20s, disruptionBudget: {maxUnavailable: 1${among}}`);
      const drill = new Drill(site(pods, "s: {needs: 2 of mon}"), ["{at: 1h, drain: node-1}"]).at(HOUR + 80);
      expect(nodesOf(drill, "a-1 b-1 c-1").join()).not.toMatch(/node-01|nowhere/);
      return drill.durations("s");
    };
    expect([outagesWith(""), outagesWith(", among: mon")]).toEqual([[20], []]);
  });
});

test.each([
  [3, true],
  [4, false],
])("with minDomains %i, a fourth pod fits on three nodes: %s", (domains, fits) => {
  const web = `web: {count: 4, spread: {over: host, strict: true, minDomains: ${domains}}}`;
  expect(new Drill(site(web, "s: {needs: all of web}"), []).at(60).isUp("s")).toBe(fits);
});

test.each([true, false])(
  "an update passes required anti-affinity on all nodes only per revision: %s",
  (isPer) => {
    const web = `web: {count: 3, apart: {over: host, perRevision: ${isPer}}}`;
    const drill = new Drill(site(web, "s: {needs: all of web}"), ["{at: 1h, update: web}"]).at(2 * HOUR);
    const pods = drill.simulation.mechanisms.kubernetes?.pods;
    expect([0, 1, 2].map((replica) => pods?.version[pods.current[replica]])).toEqual(
      Array(3).fill(Number(isPer)),
    );
  },
);

describe("a start dependency", () => {
  const needing = (need: string) =>
    site(
      `moved: {in: {node-1: 1}, start: 20s, needsToStart: ${need}}, stays: {in: {node-2: 1}, needsToStart: ${need}}`,
      "moved: {needs: k8s/moved}, stays: {needs: k8s/stays}, images: {needs: registry}",
    );
  const outage = fail("registry", HOUR, 7.5 * HOUR);

  test.each(["registry", "images", "{newPods: registry}"])(
    "on %s holds back a moved pod, and is a cause",
    (need) => {
      const drill = new Drill(needing(need), [outage, "{at: 61m, drain: node-1}"]);
      expect(drill.outages("moved")).toMatchObject([
        { duration: 7.5 * HOUR - 60 + 20, causes: ["node-01", "registry"] },
      ]);
      expect(drill.durations("stays")).toEqual([]);
    },
  );

  test("costs nothing while it is up", () => {
    expect(new Drill(needing("[registry, images]"), ["{at: 1h, drain: node-1}"]).durations("moved")).toEqual([
      20,
    ]);
  });

  test("of new pods does not hold back a restart in place", () => {
    const lengths = ["registry", "{newPods: registry}"].map((need) =>
      new Drill(needing(need), [outage, "{at: 2h, fail: k8s/moved}"]).durations("moved"),
    );
    expect(lengths).toEqual([[6.5 * HOUR + 20], [20]]);
  });

  test("on the workload itself gets a warning", () => {
    const resolved = parseScenario(needing("moved"), "site.yaml");
    expect(
      scenarioWarnings(resolved, compile(resolved)).filter(({ code }) => code === "start-cycle"),
    ).toMatchObject([{ parts: ["moved"] }]);
  });
});

describe("calls", () => {
  const GRAPH = `door: {role: entry, calls: {a: required}}, a: {needs: node-1, calls: {b: required, ads: optional}},
    b: {needs: node-2, calls: {a: required, db: required}}, db: {needs: node-3}, ads: {needs: registry}`;

  test.each([
    ["node-01", "door a b"],
    ["node-02", "door a b"],
    ["a", "door a b"],
    ["b", "door a b"],
    ["node-03", "door a b db"],
    ["registry", "ads"],
  ])("pass the failure of %s on to %s, through a cycle, until it ends", (failed, down) => {
    const drill = new Drill(site("pod: 1", GRAPH), [fail(failed, HOUR, HOUR)]);
    for (const { name } of drill.model.services)
      expect(drill.outages(name), name).toMatchObject(
        down.split(" ").includes(name) ? [{ duration: HOUR, causes: [failed] }] : [],
      );
  });

  test("to a removed service are dropped, and so is its entry point", () => {
    const text = site("pod: {needsToStart: {newPods: a}}", GRAPH.replace(/a: \{needs.*/, "a: none,"));
    const { services, groups } = compile(parseScenario(text, "site.yaml"));
    expect(services.map(({ name, calls }) => [name, calls?.length])).toEqual([
      ["b", 1],
      ["db", undefined],
      ["ads", undefined],
    ]);
    expect(groups[0].workload?.startNeeds).toBeUndefined();
  });
});
