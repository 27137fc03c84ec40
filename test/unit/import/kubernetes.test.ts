/** Checks how Kubernetes objects are recognized, and how files of nodes are divided into clusters. */
import { describe, expect, test } from "vitest";
import { CONTROL, list, node } from "../../../bench/inputs/site.ts";
import { type Files, useImport } from "./imported.ts";

const { imported, textOf, refusal } = useImport();
const NAMES = ["cp1", "cp2", "cp3", "w1", "w2"];
const nodes = (prefix = "") => NAMES.map((name) => node(prefix + name, name.startsWith("cp") ? CONTROL : {}));
const perObject = (folder: string, items: readonly { metadata: { name: string } }[]) =>
  Object.fromEntries(items.map((item) => [`${folder}/${item.metadata.name}.json`, item]));
const withMetadata = (item: ReturnType<typeof node>, more: object) => ({
  ...item,
  metadata: { ...item.metadata, ...more },
});
const withoutKind = ({ kind: _, apiVersion: __, ...item }: ReturnType<typeof node>) => item;
const quorums = async (files: Files) =>
  (await imported(files)).model.quorums.map(({ name, members }) => `${name} ${members.length}`);

describe("objects without a kind", () => {
  const metadata = { name: "other" };
  const OTHERS = {
    pod: {
      metadata: { ...metadata, namespace: "a" },
      spec: { nodeName: "w1" },
      status: { phase: "Running" },
    },
    volume: { metadata, spec: { capacity: { storage: "1Gi" } } },
    claim: { metadata: { ...metadata, namespace: "a" }, status: { capacity: { storage: "1Gi" } } },
    "managed cluster": { metadata, spec: { hubAcceptsClient: true }, status: { capacity: { cpu: "8" } } },
    "Longhorn node": { apiVersion: "longhorn.io/v1beta2", kind: "Node", metadata },
  };

  test("are read as nodes in any kind of list", async () => {
    const items = nodes().map(withoutKind);
    const expected = await textOf({ "n.json": list(nodes()) });
    for (const content of [items, { metadata: {}, items }, list(items)])
      expect(await textOf({ "n.json": content })).toBe(expected);
  });

  test.each(Object.entries(OTHERS))("do not make a node of a %s", async (_, other) => {
    expect(await refusal({ "n.json": { items: [other] } })).toMatch(/^n\.json: /);
  });
});

describe("files that each hold one node", () => {
  test("are one cluster, as in a single list", async () => {
    const { model, checks, comments } = await imported(perObject("a", nodes()));
    expect(model).toEqual((await imported({ "n.json": list(nodes()) })).model);
    expect(checks).toEqual([]);
    expect(comments).toContain("treated as one Kubernetes cluster per folder");
  });

  test("are named after their folders, without dates and generic folders", async () => {
    const files = { ...perObject("east/2026-03-01/nodes", nodes("e")), ...perObject("west", nodes("w")) };
    expect(await quorums(files)).toEqual(["east-etcd 3", "west-etcd 3"]);
  });

  test("are divided by their cluster annotations", async () => {
    const annotated = ["red", "blue"].flatMap((name) =>
      nodes(name).map((item) =>
        withMetadata(item, { annotations: { "cluster.x-k8s.io/cluster-name": name } }),
      ),
    );
    expect(await quorums(perObject("a", annotated))).toEqual(["blue-etcd 3", "red-etcd 3"]);
  });

  test("get a warning if they may be several clusters", async () => {
    const edge = await imported(perObject("a", nodes().slice(0, 3)));
    expect(edge.checks).toEqual([expect.stringMatching(/3 nodes.*give each cluster its own folder/)]);
    const apart = await imported({ "a/n.json": nodes()[0], "b/n.json": nodes()[3] });
    expect(apart.checks).toEqual([expect.stringMatching(/No control plane is listed with 1 worker \(w1\)/)]);
  });

  test("add nothing to a list of the same nodes", async () => {
    expect(await quorums({ ...perObject("a", nodes()), "a/all.json": list(nodes()) })).toEqual(["etcd 3"]);
  });
});

describe("lists of nodes", () => {
  test("stay separate clusters, even with one node each", async () => {
    const files = {
      "big.json": list(nodes()),
      "x.json": list([node("x", CONTROL)]),
      "y.json": list([node("y", CONTROL)]),
    };
    expect(await quorums(files)).toEqual(["big-etcd 3", "x-etcd 1", "y-etcd 1"]);
  });

  test.each(["77", undefined])(
    "are joined if they are pages with the version %s",
    async (resourceVersion) => {
      const page = (items: object[], token?: string) => ({
        kind: "NodeList",
        metadata: { resourceVersion, continue: token },
        items,
      });
      const files = {
        "prod-page1.json": page(nodes().slice(0, 2), "next"),
        "prod-page2.json": page(nodes().slice(2)),
        "test.json": list(nodes("t")),
      };
      expect(await quorums(files)).toEqual(["prod-etcd 3", "test-etcd 3"]);
    },
  );

  test("have their cordoned and tainted workers named", async () => {
    const [a, b, c, cordoned, tainted] = nodes();
    const { comments } = await imported({
      "n.json": list([
        { ...a, spec: { taints: [{ key: "node-role.kubernetes.io/control-plane", effect: "NoSchedule" }] } },
        b,
        c,
        { ...cordoned, spec: { unschedulable: true } },
        { ...tainted, spec: { taints: [{ key: "gpu", effect: "NoSchedule" }] } },
      ]),
    });
    expect(comments).toContain("cordoned or not-ready state of 1 node (w1)");
    expect(comments).toContain("taints of 1 worker (w2)");
  });
});
