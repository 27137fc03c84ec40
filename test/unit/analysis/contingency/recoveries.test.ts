/** The disaster-recovery table of small scenarios whose recovery times follow from their settings. */

import { describe, expect, test } from "vitest";
import {
  type DisasterRecoveryRow,
  summarizeRecoveries,
} from "../../../../src/analysis/contingency/recoveries.ts";
import { contingencyModel } from "../../../../src/model/injection/contingency.ts";
import { disastersOf } from "../../../../src/model/injection/disasters.ts";
import type { Model } from "../../../../src/model/model.ts";
import { renderTerminal } from "../../../../src/report/document/terminal.ts";
import { NO_COLORS } from "../../../../src/report/terminal/standard.ts";
import { disasterRecoverySection } from "../../../../src/report/views/recoveries.ts";
import { DAY, HOUR } from "../../../../src/text/units.ts";
import { type DisasterRecoverySetup, DisasterRecoverySimulator } from "../../../../workers/recovery-task.ts";
import { type Fragment, modelOf, vms, vsphere } from "../../../behaviour/timelines/scenario-builders.ts";
import { ciTest } from "../../../support/cases.ts";

const MINUTE = 60;
/**
 * The seconds from a host failure until its VMs run elsewhere: 28 s to detect and prepare, and 60 s to boot.
 */
const RESTART = 88;
/** The seconds that the operators of the test cluster take to respond. */
const RESPONSE = HOUR;

function tableOf(model: Model, replications = 1, times: Partial<DisasterRecoverySetup> = {}) {
  const timing = { at: HOUR, isSpread: false, duration: DAY, ...times };
  const setup = { model, disasters: disastersOf(model), seed: "test", ...timing };
  const simulator = new DisasterRecoverySimulator(setup);
  const results = Array.from({ length: replications }, (_, replication) => simulator.run(replication));
  const table = summarizeRecoveries(setup, results);
  const row = (loss: string, each = "down", service = "app"): DisasterRecoveryRow => {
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
        storage: "shared",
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

  test("needs people after the return if they must reset guests that hung meanwhile", () => {
    const more = { domains: { site: { count: 2 }, array: { in: "site-2" } } };
    const returned = (diskTimeout: string) =>
      tableOf(twoSites({ storage: "array", policies: { recovery: { diskTimeout } } }, more)).row(
        "array",
        "returned",
      );
    expect(returned("3m")).toMatchObject({ outage_share: 1, people_share: 1 });
    expect(returned("never").people_share).toBe(0);
  });

  test("has no table with a single site, or with racks only", () => {
    const of = (domains: Fragment, place: string) =>
      disastersOf(twoSites({ hosts: { esx: { count: 4, in: place } } }, { domains }));
    expect(of({ site: {} }, "site")).toEqual([]);
    expect(of({ rack: { count: 2 } }, "rack")).toEqual([]);
  });
});

const LINKED = {
  site: { count: 2 },
  "witness-site": {},
  link: { between: "site" },
  array: { count: 2, in: "site" },
};

describe("the list of losses", () => {
  const lossesOf = (model: Model) => disastersOf(model).map(({ kind, name }) => `${kind}: ${name}`);

  test("has each site, link, witness and array, but no link to an unused site", () => {
    const storage = { mirrored: { witness: "witness-site" } };
    const domains = { ...LINKED, "spare-site": {}, line: { between: ["site-1", "spare-site"] } };
    const model = twoSites({ storage }, { domains });
    expect(lossesOf(model)).toEqual([
      "site: site-1",
      "site: site-2",
      "link: link",
      "witness: witness-site",
      "array: array-1",
      "array: array-2",
    ]);
    const { candidates } = contingencyModel(model, ["domains"], { at: HOUR, apart: 0, duration: DAY }, 1);
    expect(candidates.map(({ name }) => name).sort()).toEqual(
      disastersOf(model)
        .map(({ name }) => name)
        .sort(),
    );
  });

  test("has the rooms of a cluster that is stretched within one site", () => {
    const cluster = {
      hosts: { esx: { count: 4, in: "room" } },
      storage: { vsan: { apart: "room", witness: "closet" } },
    };
    const model = twoSites(cluster, { domains: { room: { count: 2 }, closet: { kind: "room" } } });
    expect(lossesOf(model)).toEqual(["site: room-1", "site: room-2", "witness: closet"]);
  });
});

describe("a mirrored pair of arrays", () => {
  const mirror = (settings: Fragment) =>
    tableOf(twoSites({ storage: { mirrored: { pause: "15s", ...settings } } }, { domains: LINKED }));

  test("with a witness pauses for the loss of an array, and not at all for that of the witness", () => {
    const { row } = mirror({ witness: "witness-site" });
    expect(row("array-1").recovery_max_s).toBeCloseTo(15, 3);
    expect(row("array-1").people_share).toBe(0);
    expect(row("witness-site").outage_share).toBe(0);
  });

  test("without a witness needs people only for the loss of the preferred array", () => {
    const { row } = mirror({ takeover: "30m" });
    expect(row("array-1").people_share).toBe(1);
    expect(row("array-1").recovery_max_s).toBeCloseTo(RESPONSE + 30 * MINUTE, 3);
    expect(row("array-2")).toMatchObject({ people_share: 0, unrecovered_share: 0 });
  });

  test("survives each of two parallel links, and restarts instances when both are lost", () => {
    const domains = { ...LINKED, link: { between: "site", count: 2 } };
    const { row } = tableOf(twoSites({ storage: { mirrored: { witness: "witness-site" } } }, { domains }));
    expect([row("link-1").outage_share, row("link-2").outage_share]).toEqual([0, 0]);
    expect(row("link-1 + link-2")).toMatchObject({ kind: "link", outage_share: 1, unrecovered_share: 0 });
  });

  test("restarts the instances of the other site when the link is lost", () => {
    const { row } = mirror({ witness: "witness-site", preferred: "site-2" });
    expect(row("link")).toMatchObject({ outage_share: 1, unrecovered_share: 0, people_share: 0 });
    expect(row("link").recovery_max_s).toBeGreaterThan(60);
    expect(row("link").recovery_max_s).toBeLessThan(10 * MINUTE);
  });
});

describe("a primary with a standby in the other site", () => {
  const database = (settings: Fragment, replications = 1, times: Partial<DisasterRecoverySetup> = {}) => {
    const app = { primary: ["esx-01", "esx-03"], replication: "synchronous", ...settings };
    return tableOf(twoSites({ instances: undefined }, { services: { app } }), replications, times);
  };

  test("fails over in the stated time, loses its lag, and is judged against its objectives", () => {
    const objective = { rto: "1m", rpo: "1s" };
    const { row } = database({ replication: { lag: "2s" }, failover: { takes: "50s" }, objective });
    for (const loss of ["site-1", "prod/esx-01"]) {
      expect(row(loss)).toMatchObject({ people_share: 0, rto_breach_share: 0, rpo_breach_share: 1 });
      expect(row(loss).recovery_max_s).toBeCloseTo(50, 3);
      expect(row(loss).data_loss_max_s).toBeCloseTo(2, 3);
    }
    expect(row("site-2")).toMatchObject({ outage_share: 0, data_loss_max_s: 0 });
  });

  test("needs people for a manual failover", () => {
    const { row } = database({ failover: { takes: "20m", by: "people" } });
    expect(row("site-1")).toMatchObject({ people_share: 1, data_loss_max_s: 0 });
    expect(row("site-1").recovery_max_s).toBeCloseTo(RESPONSE + 20 * MINUTE, 3);
  });

  test("shows a failover that fails as a case of its own, however rare it is", () => {
    const { row } = database({ failover: { takes: "50s", fails: "0.1%", repair: "30m" } });
    expect(row("site-1").recovery_max_s).toBeCloseTo(50, 3);
    expect(row("site-1", "failed-failover").people_share).toBe(1);
    expect(row("site-1", "failed-failover").recovery_max_s).toBeGreaterThanOrEqual(RESPONSE + 30 * MINUTE);
  });

  test("shows the switchover of a failback after the return", () => {
    const { row } = database({ failover: { failback: "3d", switchover: "10s" } });
    expect(row("site-1", "returned").recovery_max_s).toBeCloseTo(10, 3);
    expect(row("site-1", "returned").people_share).toBe(0);
    const manual = database({ failover: { failback: "3d", by: "people" } });
    expect(manual.row("site-1", "returned").people_share).toBe(1);
  });

  ciTest("loses half an interval of periodic replication in the median, and up to a whole one", () => {
    const { row } = database({ replication: { every: "1h" } }, 40, { isSpread: true });
    // The median of 40 uniform values has a standard error of 0.08 intervals.
    expect(Math.abs(row("site-1").data_loss_median_s / HOUR - 0.5)).toBeLessThan(0.2);
    expect(row("site-1").data_loss_max_s).toBeGreaterThan(0.85 * HOUR);
    expect(row("site-1").data_loss_max_s).toBeLessThanOrEqual(HOUR);
  });
});

test("a failover without fencing loses one side's writes when the link returns", () => {
  const clusterIn = (site: string) => ({ platform: "plain", hosts: { db: { in: site } } });
  const failover = { takes: "1m", fencing: false };
  const model = modelOf({
    domains: { site: { count: 2 }, link: { between: "site" } },
    clusters: { east: clusterIn("site-1"), west: clusterIn("site-2") },
    services: { app: { primary: ["east/db", "west/db"], failover } },
  });
  const { row } = tableOf(model);
  expect(row("link")).toMatchObject({ outage_share: 0, data_loss_share: 0 });
  expect(row("link", "returned").data_loss_max_s).toBeCloseTo(DAY - MINUTE, 3);
});

test("a service with only a backup loses data only if its site is destroyed", () => {
  const services = { app: { needs: "esx-01", backup: { every: "6h", restore: "2h" } } };
  const { row } = tableOf(twoSites({}, { services }), 10, { isSpread: true });
  expect(row("site-1").data_loss_max_s).toBe(0);
  expect(row("site-1", "destroyed").data_loss_share).toBe(1);
  expect(row("site-1", "destroyed").data_loss_max_s).toBeLessThanOrEqual(6 * HOUR);
  expect(row("site-1", "rebuilt").recovery_max_s).toBeGreaterThanOrEqual(2 * HOUR);
  expect(row("site-1", "rebuilt").people_share).toBe(1);
});

describe("the printed table", () => {
  const printed = (model: Model) => {
    const blocks = [disasterRecoverySection(tableOf(model).table, { at: HOUR, apart: 0, duration: DAY })];
    return renderTerminal({ title: "Test", blocks }, { width: 80, colors: NO_COLORS });
  };
  const primary = { primary: ["esx-01", "esx-03"], replication: "synchronous" };

  test("lists a further case only if it is worse, and names the case that exceeds an objective", () => {
    const app = {
      ...primary,
      failover: { takes: "50s", fails: "1%", repair: "30m" },
      objective: { rto: "5m" },
    };
    const output = printed(twoSites({ instances: undefined }, { services: { app } }));
    expect(output).toMatch(/site-1 is down\n +app +100 % +50 s +none +no\n/);
    expect(output).toMatch(/site-1 is down and the failover fails\n +app +100 % .* yes\n/);
    expect(output).not.toMatch(/destroyed|returns/);
    expect(output).toContain("app can exceed its RTO of 5 min if site-1 is down and the failover fails");
  });

  test("has one row for identical services, and one for all that a loss spares", () => {
    const services = { shop: { count: 3, ...primary, failover: { takes: "50s" } } };
    const output = printed(twoSites({ instances: undefined }, { services }));
    expect(output).toMatch(/site-1 is down\n +shop \(worst of 3\) +100 % +50 s/);
    expect(output).toMatch(/site-2 is down\n +all services +none/);
  });
});
