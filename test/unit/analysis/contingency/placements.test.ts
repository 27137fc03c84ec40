/** A contingency analysis of a site whose placement is drawn. */
import { expect, test } from "vitest";
import { hostEquivalenceClasses } from "../../../../src/analysis/contingency/equivalent-hosts.ts";
import {
  PooledFailureSets,
  placementCountsBySetSize,
} from "../../../../src/analysis/contingency/placements.ts";
import { failureCombinations } from "../../../../src/analysis/contingency/sets.ts";
import { contingencyModel } from "../../../../src/model/injection/contingency.ts";
import { ContingencySimulator, OUTCOME_STILL_DOWN } from "../../../../workers/contingency-task.ts";
import { modelOf, vms, vsphere } from "../../../behaviour/timelines/scenario-builders.ts";

const TIMES = { at: 3600, apart: 0, duration: 3600 };

function site(members: object = {}) {
  const instances = { etcd: vms(3, { storage: "local", apart: "host", ...members }) };
  return modelOf({
    clusters: { prod: vsphere({ hosts: { host: { count: 6 } }, instances }) },
    services: { api: { quorum: { etcd: "etcd" } } },
  });
}

test("every pair of six equal hosts loses a quorum of three in 3 of 15 placements", () => {
  const { model } = contingencyModel(site(), ["hosts"], TIMES, 2);
  const pooled = new PooledFailureSets(hostEquivalenceClasses(model), 1, false);
  const sets = Int32Array.from([...failureCombinations(6, 2, false)].flat());
  pooled.add(
    new ContingencySimulator({ model, seed: "test", ...TIMES }).run({ size: 2, sets, placements: 3 }),
  );
  const [{ effects, shares }] = pooled.batches();
  expect([...effects]).toEqual(Array(15).fill(OUTCOME_STILL_DOWN));
  for (const share of shares) expect(share).toBeCloseTo(3 / 15, 9);
});

test("a fixed placement gets all trials, and the hosts that it names are not equivalent to any other", () => {
  const fixed = site({ in: { "host-01": 1, "host-02": 1, "host-03": 1 } });
  expect(placementCountsBySetSize(fixed, 6, 2, false)).toEqual([200, 200, 200]);
  expect(hostEquivalenceClasses(contingencyModel(fixed, ["hosts"], TIMES, 2).model)).toEqual([
    0, 1, 2, 3, 3, 3,
  ]);
});

test("Kubernetes nodes are equivalent only if their labels, VMs and pods are", () => {
  const classesOf = (node: object, web: object = {}) => {
    const model = modelOf({
      clusters: {
        shop: { platform: "kubernetes", hosts: { node }, instances: { web: { count: 2, ...web } } },
        prod: vsphere({ hosts: { host: { count: 2 } }, instances: { worker: vms(4) } }),
      },
      services: { front: { needs: "1 of web" } },
    });
    const classes = hostEquivalenceClasses(contingencyModel(model, ["hosts"], TIMES, 1).model);
    const ofNodes = model.clusters[0].hosts.map((host) => classes[host]);
    return ofNodes.map((each) => ofNodes.indexOf(each));
  };
  const labels = { zone: { a: 3, b: 1 } };
  expect(classesOf({ count: 4 })).toEqual([0, 0, 0, 0]);
  expect(classesOf({ count: 4, labels })).toEqual([0, 0, 0, 3]);
  expect(classesOf({ instances: "prod/worker" })).toEqual([0, 0, 0, 0]);
  expect(classesOf({ instances: "prod/worker", labels })).toEqual([0, 0, 0, 3]);
  expect(classesOf({ instances: "prod/worker" }, { in: { "node-02": 1 } })).toEqual([0, 1, 0, 0]);
});
