/** Tests the warning that names the default pause of a datastore. */
import { expect, test } from "vitest";
import { DesignEvaluation } from "../../../src/analysis/designs/design-evaluation.ts";
import { EvaluationRunner } from "../../../src/analysis/designs/evaluation-runner.ts";
import { mechanismWarnings } from "../../../src/runner/evaluation/warnings.ts";
import { ReplicationPool } from "../../../src/runner/pool/replication-pool.ts";
import { destroyed, down, site } from "../../support/storage-site.ts";

async function warningsOf(model) {
  const pool = new ReplicationPool({ workers: 1 });
  const evaluation = new DesignEvaluation(model, { runner: pool.runner(model) }, "1");
  await new EvaluationRunner(pool, {}).extend([evaluation], 2).finally(() => pool.close());
  return mechanismWarnings(evaluation.accumulator).filter(({ code }) => code === "assumed-pause");
}

test("a pause that is all of the downtime is named with its key", async () => {
  const [{ message, figures }] = await warningsOf(site("ceph: {}", 4, [down("1h", "h-1")]));
  expect(figures).toMatchObject({ share: expect.closeTo(1), setting: "clusters.c.storage.ceph.pause" });
  expect(message).toContain("Each lost host pauses every volume.");
});

test.each([
  ["is stated", "ceph: {pause: 22s}", [down("1h", "h-1")]],
  ["is small beside a long stall", "ceph: {}", [down("1h", "h-1"), destroyed("5h", "h-2", "h-3")]],
])("a pause that %s is not", async (_, storage, script) => {
  expect(await warningsOf(site(storage, 4, script))).toEqual([]);
});

test("a large cluster's stop for two hosts is named with the data that they share", async () => {
  // Three copies on 3 of 40 hosts include two given ones with a chance of (3 × 2) / (40 × 39).
  const [{ message, figures }] = await warningsOf(
    site("ceph: {}", 40, [down("1h", "h-1", "h-2")], { disk: "undescribed" }),
  );
  expect(figures).toMatchObject({ stop_hosts: 2, data_share: expect.closeTo(6 / 1560, 4) });
  expect(figures.stop_share).toBeGreaterThan(0.9);
  expect(message).toContain("They share only 0.38 % of the data");
});
