/** Builds complete exports with several kinds of storage, and asks both whatif and the estate about them. */
import { CONTROL, list, node } from "../../../bench/inputs/site.ts";
import { whatif } from "../../../src/api/whatif.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { simulate, totals } from "../../support/simulate.ts";
import { useImport } from "../../unit/import/imported.ts";
import { HOST, object, pod, service } from "../../unit/import/manifests.ts";
import { running } from "./support.ts";

const READY = { phase: "Running", conditions: [{ type: "Ready", status: "True" }] };
export const FAILURE_HOURS = 6;

/** Returns the node n1 for the number 1, with the address 192.0.2.1. */
export function numberedNode(number, labels = {}) {
  const item = node(`n${number}`, { [HOST]: `n${number}`, ...labels });
  return { ...item, status: { ...item.status, addresses: [{ address: `192.0.2.${number}` }] } };
}

export function etcdPod(nodeName) {
  const owner = { ownerReferences: [{ kind: "Node", name: nodeName }] };
  return pod(`kube-system/etcd-${nodeName}`, nodeName, owner, { status: READY });
}

/** Returns the files of a cluster. By default, it has the workers n1 to n4, and n9 as its control plane. */
export function cluster(
  items,
  nodes = [...[1, 2, 3, 4].map((n) => numberedNode(n)), numberedNode(9, CONTROL)],
) {
  const drivers = [...new Set(items.flatMap(({ spec }) => spec?.csi?.driver ?? []))].map((name) => ({
    name,
  }));
  const servers = nodes.filter(({ metadata }) => Object.keys(CONTROL)[0] in metadata.labels);
  return {
    "cluster.json": list([
      ...nodes,
      object("Namespace", "default"),
      ...nodes.map(({ metadata }) => object("CSINode", metadata.name, { spec: { drivers } })),
      ...servers
        .filter(({ metadata }) => !metadata.annotations)
        .map(({ metadata }) => etcdPod(metadata.name)),
      ...items,
    ]),
  };
}

/** Returns a claim with its volume and its class, which all have the same name. */
export function claimed(name, source, parameters = undefined, mode = "ReadWriteMany") {
  const common = { accessModes: [mode], storageClassName: name };
  return [
    object("PersistentVolumeClaim", name, { spec: { ...common, volumeName: name } }),
    object("PersistentVolume", name, { spec: { ...common, claimRef: { name }, ...source } }),
    object("StorageClass", name, { provisioner: source.csi?.driver ?? "example.com/nfs", parameters }),
  ];
}

export const mounting = (...claims) => ({
  volumes: claims.map((claimName) => ({ name: claimName, persistentVolumeClaim: { claimName } })),
});

/** Returns a workload on `nodes`, with a volume of its own name. */
export function client(name, nodes, source, parameters = undefined) {
  return [...running(name, nodes, mounting(name)), ...claimed(name, source, parameters)];
}

export const nfs = (server) => ({ nfs: { server, path: "/export" } });
export const csi = (driver, volumeAttributes = undefined) => ({ csi: { driver, volumeAttributes } });

/** Returns the workload filer, which only runs on `nodeName`, and its Service. */
export function filerPod(nodeName) {
  const exposed = service("filer", { clusterIP: "10.96.7.7" });
  return [
    ...running("filer", [nodeName], { nodeSelector: { [HOST]: nodeName } }),
    { ...exposed, status: { loadBalancer: { ingress: [{ ip: "198.51.100.7" }] } } },
  ];
}

export function useSites() {
  const { write, textOf, imported } = useImport();
  let sites = 0;
  const inOwnFolder = (files) => {
    sites++;
    return Object.fromEntries(Object.entries(files).map(([name, content]) => [`${sites}/${name}`, content]));
  };
  /** Returns a function that gives the seconds of downtime of each service, if one target fails. */
  const drillOf = async (files) => {
    const estate = await textOf(inOwnFolder(files));
    return (fail) => {
      const script = [{ at: "1h", fail, for: `${FAILURE_HOURS}h` }];
      const text = JSON.stringify({ include: "estate.yaml", horizon: "3d", only: "script", script });
      const model = compile(parseScenario(text, "drill.yaml", {}, { "estate.yaml": estate }));
      const result = simulate(model, 1);
      return Object.fromEntries(
        model.services.map(({ name }, i) => [name, totals(result, "downtime_s", i)[0]]),
      );
    };
  };
  return {
    imported,
    drillOf,
    pathsOf: (files) => write(inOwnFolder(files)),
    ask: (files, question) => whatif(write(inOwnFolder(files)), question),
    drill: async (files, fail) => (await drillOf(files))(fail),
  };
}
