/** Whatever the conditions of nodes and pods, whatif never calls the loss of a working service safe. */
import seedrandom from "seedrandom";
import { expect, test } from "vitest";
import { CONTROL, list, node } from "../../../bench/inputs/site.ts";
import { whatif } from "../../../src/api/whatif.ts";
import { reportOf, running } from "../../behaviour/whatif/support.ts";
import { useImport } from "../../unit/import/imported.ts";
import { pod, service, withEnv } from "../../unit/import/manifests.ts";

const { write } = useImport();
const CASES = Number(process.env.CASES ?? 40);
const [CONTROL_PLANE, WORKERS] = [
  ["cp1", "cp2", "cp3"],
  ["w1", "w2", "w3", "w4"],
];
const WORKLOADS = {
  web: [withEnv({ API_URL: "http://api" }), "Deployment"],
  api: [withEnv({ DB_HOST: "db", ZK_HOST: "zookeeper" }), "Deployment"],
  db: [{}, "StatefulSet"],
  zookeeper: [{ containers: [{ image: "zookeeper:3" }] }, "StatefulSet"],
};

/** Returns the objects of a cluster, and the nodes of each service that has a ready pod. */
function randomCluster(seed) {
  const random = seedrandom(`never safe ${seed}`);
  const pick = (values) => values[Math.floor(random() * values.length)];
  const ready = (...statuses) => ({ conditions: [{ type: "Ready", status: pick(statuses) }] });
  const items = [...CONTROL_PLANE, ...WORKERS].map((name) => {
    const { spec, status, ...rest } = node(name, CONTROL_PLANE.includes(name) ? CONTROL : {});
    const conditions = ready("True", "True", "True", "False", "Unknown");
    return { ...rest, spec: { unschedulable: random() < 0.1 }, status: { ...status, ...conditions } };
  });
  for (const nodeName of CONTROL_PLANE)
    for (const program of ["etcd", "kube-apiserver"])
      items.push(
        pod(
          `kube-system/${program}-${nodeName}`,
          nodeName,
          { ownerReferences: [{ kind: "Node", name: nodeName }] },
          { status: { phase: "Running", ...ready("True", "True", "True", "False") } },
        ),
      );
  const isReady = ({ status }) => status.conditions[0].status === "True";
  const working = [];
  const named = (prefix) => items.filter(({ metadata }) => metadata.name.startsWith(prefix));
  if (named("etcd-").filter(isReady).length >= 2 && named("kube-apiserver-").some(isReady))
    working.push(["kubernetes-api", CONTROL_PLANE]);
  for (const [name, [spec, kind]] of Object.entries(WORKLOADS)) {
    const nodes = Array.from({ length: name === "zookeeper" ? 3 : pick([1, 2, 3]) }, () => pick(WORKERS));
    const [workload, ...pods] = running(name, nodes, spec, kind);
    for (const each of pods) Object.assign(each.status, ready("True", "True", "False"));
    items.push(workload, ...pods, service(name));
    if (pods.some(isReady)) working.push([`default/${name}`, [...new Set(nodes)]]);
  }
  return { items, working };
}

test.each(Array.from({ length: CASES }, (_, seed) => seed))("cluster %i", async (seed) => {
  const { items, working } = randomCluster(seed);
  const files = write({ "cluster.json": list(items) });
  expect(working).not.toEqual([]);
  for (const [name, fail] of working) {
    const answer = await whatif(files, { fail });
    const report = `${name} on ${fail}: ${reportOf(answer)}`;
    expect(answer.verdict, report).not.toBe("safe");
    // The harm to another service must not be the only reason.
    const isHarmed = answer.findings.some(({ kind, subject }) => kind === "interrupted" && subject === name);
    expect(isHarmed || answer.unknowns.some((text) => text.startsWith(`${name} `)), report).toBe(true);
  }
});
