/**
 * The limits of Cluster API's remediation. Source: its book, healthchecking.md, "Limitations and Caveats".
 */
import { describe, expect, test } from "vitest";
import { DAY, Drill, fail, HOUR, MINUTE } from "../../support/drill.ts";

function drill(count, script, api = "{quorum: {etcd: cp}}") {
  const machines = Array.from({ length: count }, (_, i) => `  cp-${i + 1}-up: {needs: cp-${i + 1}}`);
  return new Drill(
    `
horizon: 1d
clusters:
  prod:
    platform: vsphere
    hosts: {esx: 8}
    instances:
      cp: {count: ${count}, apart: host}
      worker: 2
      store: 3
  kube:
    platform: kubernetes
    management: api
    recovery: {health-check: {provisioning: 10m, maxUnhealthy: 100%}}
    hosts: {master: {instances: prod/cp}, node: {instances: prod/worker}}
    instances: {web: 1}
services:
  api: ${api}
  workers: {needs: any of worker}
${machines.join("\n")}`,
    script,
  );
}

const stopKubelets = (nodes, length = 6 * HOUR) => nodes.map((node) => fail(node, HOUR, length, "unmanaged"));

describe("a health check of control plane machines", () => {
  test("replaces one of three", () => {
    const run = drill(3, stopKubelets(["master-02"]));
    expect(run.outages("cp-2-up")).toHaveLength(1);
    expect(Math.max(0, ...run.durations("api"))).toBeLessThan(10);
  });

  test("deletes neither of two unhealthy machines of three", () => {
    const run = drill(3, stopKubelets(["master-02", "master-03"]));
    expect(["api", "cp-2-up", "cp-3-up"].flatMap((service) => run.outages(service))).toEqual([]);
  });

  test("replaces the second once the first is ready again", () => {
    const script = [...stopKubelets(["master-02"], HOUR), ...stopKubelets(["master-03"])];
    const [{ start }] = drill(3, script).outages("cp-3-up");
    expect(start).toBeGreaterThanOrEqual(2 * HOUR);
    expect(start).toBeLessThan(2 * HOUR + 5 * MINUTE);
  });

  test("replaces two of five in turn", () => {
    const run = drill(5, stopKubelets(["master-02", "master-03"]));
    const starts = ["cp-2-up", "cp-3-up"].map((service) => run.outages(service)[0].start);
    expect(Math.abs(starts[0] - starts[1])).toBeGreaterThan(10 * MINUTE);
    expect(Math.max(0, ...run.durations("api"))).toBeLessThan(10);
  });

  test("never deletes the only machine", () => {
    expect(drill(1, stopKubelets(["master-01"]), "{needs: cp}").outages("api")).toEqual([]);
  });

  test("replaces one of two if etcd is external", () => {
    const run = drill(2, stopKubelets(["master-01"]), "{needs: any of cp, quorum: {etcd: store}}");
    expect(run.outages("cp-1-up")).toHaveLength(1);
  });

  test("replaces workers together, also while a control plane machine must stay", () => {
    const run = drill(3, stopKubelets(["master-02", "master-03", "node-01", "node-02"], DAY));
    expect(run.outages("workers")).toHaveLength(1);
  });
});
