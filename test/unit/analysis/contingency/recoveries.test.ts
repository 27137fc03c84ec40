/** The disaster-recovery table of small scenarios whose recovery times follow from their settings. */
import { describe, expect, test } from "vitest";
import { type Recovery, summarizeRecoveries } from "../../../../src/analysis/contingency/recoveries.ts";
import { type DisasterCase, disastersOf } from "../../../../src/model/disasters.ts";
import type { Model } from "../../../../src/model/model.ts";
import { DAY, HOUR } from "../../../../src/text/units.ts";
import { type RecoverySetup, RecoverySimulator } from "../../../../workers/recovery-task.ts";
import { type Fragment, modelOf, vms, vsphere } from "../../../behaviour/timelines/scenario-builders.ts";

const MINUTE = 60;
/** The seconds from a host failure until its VMs run elsewhere: 28 s to detect and prepare, and 60 s to boot. */
const RESTART = 88;

function tableOf(model: Model, replications = 1, times: Partial<RecoverySetup> = {}) {
  const timing = { at: HOUR, isSpread: false, duration: DAY, ...times };
  const setup = { model, disasters: disastersOf(model), seed: "test", ...timing };
  const simulator = new RecoverySimulator(setup);
  const results = Array.from({ length: replications }, (_, replication) => simulator.run(replication));
  const table = summarizeRecoveries(setup, results);
  const row = (loss: string, each: DisasterCase = "down", service = "app"): Recovery => {
    const found = table.rows.find((r) => r.loss === loss && r.case === each && r.service === service);
    if (found === undefined) throw new Error(`no row for ${loss}, ${each}, ${service}`);
    return found;
  };
  return { table, row };
}

/** Returns two sites with two hosts each, and one VM that starts in site-1. */
function twoSites(cluster: Fragment = {}, more: Fragment = {}): Model {
  return modelOf({
    domains: { site: { count: 2 } },
    clusters: {
      prod: vsphere({
        hosts: { esx: { count: 4, in: "site" } },
        instances: { vm: vms(1, { in: { "esx-01": 1 } }) },
        ...cluster,
      }),
    },
    services: { app: { needs: "vm" } },
    ...more,
  });
}

describe("the loss of a site", () => {
  test("costs a restart in the other site, without people and without a figure for data loss", () => {
    const { row } = tableOf(twoSites());
    expect(row("site-1")).toMatchObject({ outage_share: 1, people_share: 0, data_loss_max_s: Number.NaN });
    expect(row("site-1").recovery_max_s).toBeGreaterThanOrEqual(RESTART);
    expect(row("site-1").recovery_max_s).toBeLessThan(RESTART + 30);
    expect(row("site-2")).toMatchObject({ outage_share: 0, recovery_max_s: 0 });
    expect(row("site-1", "returned").outage_share).toBe(0);
  });

  test("lasts until the repair if the service is confined to it, and then until the hosts have booted", () => {
    const services = { app: { needs: "esx-01", objective: { rto: "4h" } } };
    const { row } = tableOf(twoSites({}, { services }));
    expect(row("site-1")).toMatchObject({
      unrecovered_share: 1,
      recovery_max_s: Infinity,
      rto_breach_share: 1,
    });
    expect(row("site-1", "returned").recovery_max_s).toBeCloseTo(10 * MINUTE, 3);
    expect(row("site-2").rto_breach_share).toBe(0);
  });

  test("has no table with a single site, or with racks only", () => {
    const of = (domains: Fragment, place: string) =>
      disastersOf(twoSites({ hosts: { esx: { count: 4, in: place } } }, { domains }));
    expect(of({ site: {} }, "site")).toEqual([]);
    expect(of({ rack: { count: 2 } }, "rack")).toEqual([]);
  });
});
