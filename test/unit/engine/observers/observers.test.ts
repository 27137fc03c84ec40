/** Tests all observers together. Their results must be reproducible, also after restoring a snapshot. */
import { describe, expect, it } from "vitest";
import { Simulation } from "../../../../src/engine/simulation.ts";
import { modelOf, vms, vsphere } from "../../../behaviour/timelines/scenario-builders.ts";
import { DAY } from "../../../behaviour/timelines/test-timeline.ts";

const SCENARIO = {
  horizon: "60d",
  warmUp: "1d",
  domains: {
    feed: { count: 2, failures: { loss: { mtbf: "15d", mttr: "2h" } } },
    tor: { kind: "switch", count: 2, failures: { fault: { mtbf: "10d", mttr: "1h" } } },
    san: { kind: "array", failures: { fault: { mtbf: "20d", mttr: "30m" } } },
  },
  clusters: {
    prod: vsphere({
      hosts: {
        host: {
          count: 6,
          in: ["feed", "tor", "san"],
          failures: { crash: { mtbf: "10d", mttr: "1h", effect: { "80%": "down", "20%": "destroyed" } } },
        },
      },
      instances: {
        etcd: vms(3, { storage: "local", apart: "host" }),
        vm: vms(12, { reserved: { memory: "8GiB" } }),
      },
      rebalancing: "drs",
      recovery: { ha: { isolation: "power-off" } },
    }),
  },
  changes: { patches: { to: "prod", every: "20d" } },
  services: { api: { quorum: { etcd: "etcd" } }, capacity: { needs: "10 of vm" } },
};

const model = modelOf(SCENARIO);

describe("the observers' results", () => {
  const simulation = new Simulation(model, { migrations: true, checked: true });

  it("are identical for the same seed and replication, and differ for another replication", () => {
    const tables = (replication: number) => {
      simulation.run("seed", replication);
      return simulation.take().map(({ table, columns }) => ({ table, columns: columns.slice(2) }));
    };
    const first = tables(0);
    const second = tables(1);
    expect(tables(0)).toEqual(first);
    expect(second).not.toEqual(first);
    // The tables must have enough rows for the comparison to be meaningful.
    const many = first.filter(({ columns: [column] }) => column.length > 5).map(({ table }) => table);
    expect(many).toEqual(["outages", "chains", "parts", "incidents", "quorum_events", "migrations"]);
  });

  it("of one replication are the same whether they are taken alone or after another's", () => {
    simulation.run("seed", 0);
    simulation.run("seed", 1);
    const together = simulation.take();
    simulation.run("seed", 1);
    const alone = simulation.take();
    together.forEach(({ columns }, table) => {
      const rows = columns[0].length - alone[table].columns[0].length;
      expect(columns.map((column) => [...column.subarray(rows)])).toEqual(
        alone[table].columns.map((column) => [...column]),
      );
    });
  });

  it("continue identically from a snapshot, any number of times", () => {
    const finish = () => {
      simulation.advance(60 * DAY);
      return simulation.snapshot().observed;
    };
    simulation.begin("seed", 0);
    simulation.advance(20 * DAY);
    const snapshot = simulation.snapshot();
    const whole = finish();
    for (let again = 0; again < 2; again++) {
      simulation.restore(snapshot);
      expect(finish()).toEqual(whole);
    }
    expect(whole.open.length).toBeGreaterThan(20);
    simulation.take();
  });
});
