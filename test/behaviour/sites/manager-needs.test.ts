/** Checks what Patroni and CloudNativePG need to promote and to keep serving, against their manuals. */
import { expect, test } from "vitest";
import { unstatedFailoverNeedWarnings } from "../../../src/warnings/failover-managers.ts";
import { Drill, fail, HOUR } from "../../support/drill.ts";

const drill = (failover: string, script: string[], count = 2) =>
  new Drill(
    `horizon: 1d
clusters:
  k8s:
    platform: kubernetes
    management: api
    hosts: {control: 3, node: 3}
    instances:
      pg: {kind: StatefulSet, count: ${count}, storage: local, in: [node, {node-01: 1${count > 1 ? ", node-02: 1" : ""}}]}
      manager: {in: [node, {node-02: 1}]}
services:
  api: {quorum: {etcd: control}}
  operator: {needs: manager}
  db: {primary: pg, failover: {takes: 60s, lease: 20s, restart: 10s, manager: ${failover}}}`,
    script,
  );
const API_DOWN = fail("api", HOUR, HOUR);
const PRIMARY_DIES = fail("node-01", HOUR + 600, 3 * HOUR);

test.each([
  ["cloudnative-pg", [API_DOWN], []],
  ["cloudnative-pg", [API_DOWN, PRIMARY_DIES], [3000 + 60]],
  ["patroni", [API_DOWN], [HOUR - 20 + 10]],
  ["patroni, failsafe: true", [API_DOWN], []],
  ["patroni, needs: operator", [API_DOWN], []],
  ["cloudnative-pg, needs: [api, operator]", [fail("node-02", HOUR, HOUR)], []],
  ["cloudnative-pg, promotionNeeds: operator", [fail("operator", HOUR, HOUR), PRIMARY_DIES], [3000 + 60]],
  ["generic, needs: api, promotionNeeds: operator", [fail("operator", HOUR, HOUR)], []],
  ["cloudnative-pg", [fail("node-01", HOUR, 15, "cut-off")], [15]],
  ["cloudnative-pg", [fail("node-01", HOUR, 30, "cut-off")], [30 + 10]],
])("with %s, the script %s causes outages of %s s", (failover, script, durations) => {
  expect(drill(failover, script).durations("db")).toEqual(durations);
});

test("a single instance stops without the API under Patroni, but not under CloudNativePG", () => {
  expect(drill("patroni", [API_DOWN], 1).durations("db")).toEqual([HOUR - 20 + 10]);
  expect(drill("cloudnative-pg", [API_DOWN], 1).durations("db")).toEqual([]);
});

test.each([
  ["cloudnative-pg", ["operator"]],
  ["cloudnative-pg, promotionNeeds: operator", []],
  ["patroni", []],
])("%s gets a warning about %s", (failover, missing) => {
  expect(
    unstatedFailoverNeedWarnings(drill(failover, [API_DOWN]).model).map(({ figures }) => figures?.missing),
  ).toEqual(missing);
});
