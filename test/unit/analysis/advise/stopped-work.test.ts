/** Checks which changes count as stopping work, against what Kubernetes and vSphere would do. */

import { expect, test } from "vitest";
import { candidateChangesTo } from "../../../../src/analysis/advise/candidates.ts";
import { podReplicas } from "../../../../src/analysis/advise/catalog/kubernetes/pod-replicas.ts";
import { PatchedDesign } from "../../../../src/analysis/advise/design.ts";
import { findBlockedOperations } from "../../../../src/analysis/advise/stopped-work.ts";
import { advise, parseScenario as load } from "../../../../src/index.ts";
import { parseScenario } from "../../../../src/scenario/index.ts";
import { ciTest } from "../../../support/cases.ts";

const designOf = (text: string) => PatchedDesign.baseline(parseScenario(text, "site.yaml"));

const pods = (nodes: number, web: string, more = "") => `
clusters:
  c: {platform: kubernetes, hosts: {node: {count: ${nodes}, failures: none}}, instances: {web: {apart: host, ${web}}}}
services: {shop: {needs: 2 of web}}
${more}`;

const vms = (hosts: number) => `
clusters:
  c: {platform: vsphere, management: none, storage: shared, hosts: {esx: ${hosts}}, instances: {web: 3}}
changes: {patches: {to: c, every: 30d}}
services: {shop: {needs: 2 of web}}`;

const RELEASES = "changes: {releases: {to: web, every: 7d}}";
const RECREATED = "count: 3, strategy: Recreate";
const SURGE = { strategy: "RollingUpdate", maxUnavailable: 0, maxSurge: 1 };

test.each([
  ["a surge pod without a free node", pods(3, RECREATED, RELEASES), SURGE, /rollouts of releases/],
  ["a surge pod with a free node", pods(4, RECREATED, RELEASES), SURGE, /^$/],
  ["a replica without a free node", pods(3, RECREATED), { count: 4 }, /replica of web cannot be placed/],
  ["a replica with a free node", pods(4, RECREATED), { count: 4 }, /^$/],
  // With three replicas, the default maxUnavailable of 25 % rounds down to 0.
  ["a replica on the node that updates need", pods(3, "count: 2"), { count: 3 }, /rolling update of web/],
  [
    "a budget that allows no eviction",
    pods(4, RECREATED),
    { disruptionBudget: { minAvailable: 3 } },
    /drain/,
  ],
  ["a budget that allows one", pods(4, RECREATED), { disruptionBudget: { minAvailable: 2 } }, /^$/],
  [
    "a change to a workload that was stuck before",
    pods(3, "count: 3", RELEASES),
    { tolerationSeconds: 30 },
    /^$/,
  ],
  ["a hard rule that leaves a drain no host", vms(3), { apart: "host" }, /patches|drains/],
  ["a hard rule with a spare host", vms(4), { apart: "host" }, /^$/],
])("%s is judged correctly", (_, text, change, reason) => {
  const patch = Object.entries(change).map(([key, value]) => [`clusters.c.instances.web.${key}`, value]);
  expect(findBlockedOperations(designOf(text).with(Object.fromEntries(patch))!)[0]?.reason ?? "").toMatch(
    reason,
  );
});

test("a change to many workloads leaves out the one whose replica does not fit", () => {
  const design = designOf(`
clusters:
  c: {platform: kubernetes, hosts: {node: 3}, instances: {a: 2, b: 2, d: 2, web: {count: 3, apart: host}}}
services: {shop: {needs: [1 of a, 1 of b, 1 of d, 1 of web]}}`);
  expect(candidateChangesTo(design, [podReplicas]).map(({ candidate }) => candidate.subjects)).toEqual([
    ["a", "b", "d"],
  ]);
});

ciTest("neither the plan nor a set for an SLO wins by delivering no release", async () => {
  const text = pods(3, `${RECREATED}, failures: {crash: {mtbf: 1y}}`, RELEASES);
  const advice = await advise(load(text).with({ "services.shop.objective": "99.999%" }), { workers: 1 });
  expect(advice).toMatchObject({
    plan: [],
    alternatives: [],
    to_meet_slos: { cheapest: null, fewest: null },
  });
  const stopping = advice.rejected.filter(({ status, stops_work }) => status === "harmful" && stops_work);
  expect(stopping.map(({ entry }) => entry).sort()).toEqual(["pod-replicas", "rolling-update"]);
});
