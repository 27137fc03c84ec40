import { expect, test } from "vitest";
import { assumedValueText } from "../../../src/report/views/run/assumed-value-text.ts";

test.each([
  ["clusters.prod.instances.etcd.failures.stuck.chance", "the chance of stuck starts of prod/etcd"],
  ["clusters.prod.hosts.hv.failures.hardware.afr", "the rate of hardware failures of prod/hv"],
  ["clusters.prod.instances.db.failures.crash.noticed", "the time to notice crashes of prod/db"],
  ["domains.rack.failures.outage.repair", "the time to repair outages of rack"],
  ["changes.upgrade.failures.gone-bad.chance", "the chance of failed rollouts of upgrade"],
  ["clusters.prod.policies.recovery.operator", "the response time of responders in prod"],
  ["clusters.prod.storage.policies.restore", "the time to restore a lost volume in prod"],
  ["services.api.quorum.etcd.restore", "the time to restore etcd"],
  ["services.orders.failover.repair", "the time to complete a failed failover of orders"],
])("%s is %s", (path, words) => {
  expect(assumedValueText(path)).toBe(words);
});
