import { describe, expect, test } from "vitest";
import { Simulation } from "../../src/engine/simulation.ts";
import type { Model } from "../../src/model/model.ts";
import { type Fragment, modelOf } from "../behaviour/timelines/scenario-builders.ts";
import { simulate, unavailability } from "../support/simulate.ts";
import { expectMean } from "../validation/closed-forms/expect-exact.ts";
import * as kOfN from "../validation/oracles/k-of-n.ts";
import { meanTimeToDataLoss, meanTimeToDataLossThreeParallel } from "../validation/oracles/permanent-loss.ts";
import { meanTimeToLossOfTwo } from "../validation/oracles/rebuilt-copies.ts";
import { meanTimeToStaleLoss, unavailabilityOfCopies } from "../validation/oracles/stale-copies.ts";

const HOUR = 3600;
const l = 1 / (100 * HOUR);
const m = 1 / (10 * HOUR);

interface Site {
  readonly hosts: number;
  readonly failures?: object;
  /** The number of copies of the volume. By default, one is enough to serve it. */
  readonly copies: number;
  /**
   * Overrides for the datastore's policies. By default, the datastore acts instantly and never rebuilds a
   * copy elsewhere.
   */
  readonly store?: Fragment;
  /** The size of the disk. With the default of 0 B, copying takes no time. */
  readonly disk?: string;
  readonly horizon: number;
  /**
   * Whether the instance runs on an extra host that never fails and holds no copy, so that it is down only
   * when its volume is.
   */
  readonly apart?: boolean;
}

/**
 * Returns a model of one volume on hosts that fail every 100 h. A replica that returns catches up instantly.
 */
function site({
  hosts,
  failures = { mttr: "10h" },
  copies,
  store,
  disk = "0B",
  horizon,
  apart = false,
}: Site): Model {
  const machine = { network: "8Gbps" };
  const breakdown = { mtbf: "100h", ...failures };
  return modelOf({
    horizon: `${horizon}h`,
    clusters: {
      shop: {
        platform: "plain",
        storage: { replicated: { copies, witness: 0 } },
        hosts: {
          storage: { ...machine, count: hosts, failures: { breakdown } },
          ...(apart && { compute: machine }),
        },
        instances: { vm: { disk, ...(apart && { in: "compute" }) } },
        policies: { store: { need: 1, ...store } },
      },
    },
    services: { volume: { needs: "vm" } },
  });
}

/**
 * Returns the time of the first data loss in each replication, in seconds. The horizon must be long enough
 * that there always is one.
 */
function firstLosses(model: Model, replications: number): number[] {
  const simulation = new Simulation(model);
  const { events, engine } = simulation.context;
  let first = Number.NaN;
  events.volumeLost = () => {
    if (Number.isNaN(first)) first = engine.queue.now;
  };
  return Array.from({ length: replications }, (_, replication) => {
    first = Number.NaN;
    simulation.begin("test", replication);
    const steps = 100;
    for (let step = 1; step <= steps && Number.isNaN(first); step++)
      simulation.advance((step / steps) * model.horizon);
    simulation.end(0);
    simulation.take();
    expect(first).not.toBeNaN();
    return first;
  });
}

describe("the unavailability of a volume", () => {
  function unavailabilityOf(copies: number, need: number, replications: number): number[] {
    const volume = site({ hosts: copies, copies, store: { need }, horizon: 40_000, apart: true });
    // Keep copies off the last host, which runs the instance.
    const stores = volume.stores.map((store) =>
      store.kind === "external"
        ? store
        : {
            ...store,
            places: copies,
            placeOfHost: store.placeOfHost.map((place) => (place < copies ? place : -1)),
          },
    );
    return unavailability(simulate({ ...volume, stores }, replications));
  }

  test("is binomial if two of three copies are needed", () => {
    const exact = kOfN.unavailability({ n: 3, need: 2, failureRate: l, repairRate: m });
    expectMean(unavailabilityOf(3, 2, 100), exact);
  });

  test.each([2, 3])(
    "with %i copies, of which one is enough, lasts until the last copy to fail returns",
    (copies) => {
      const exact = unavailabilityOfCopies({ copies, l, m });
      // The outage lasts until the last copy that was up returns, which is much longer than all copies are
      // down.
      const allDown = kOfN.unavailability({ n: copies, need: 1, failureRate: l, repairRate: m });
      expect(exact / allDown).toBeGreaterThan(1.8);
      expectMean(unavailabilityOf(copies, 1, 150 * copies), exact, 0.025);
    },
  );
});

describe("the mean time to data loss", () => {
  const destroyed = { mttr: "10h", effect: "destroyed" };

  test("is (3 l + m) / (2 l^2) for two copies that are recreated when their host is repaired", () => {
    const volume = site({ hosts: 2, failures: destroyed, copies: 2, horizon: 20_000 });
    expectMean(firstLosses(volume, 4000), meanTimeToDataLoss(2, l, m, Infinity));
  });

  test("is (11 l^2 + 7 l m + 2 m^2) / (6 l^3) for three copies", () => {
    const volume = site({ hosts: 3, failures: destroyed, copies: 3, horizon: 100_000 });
    expectMean(firstLosses(volume, 3000), meanTimeToDataLossThreeParallel(l, m));
  });

  test.each([
    [2, 0.2],
    [3, 0.6],
  ])(
    "matches the Markov chain for %i copies, the last of which is destroyed with probability %d",
    (copies, diskLoss) => {
      const failures = {
        mttr: "10h",
        effect: { [`${100 * diskLoss}%`]: "destroyed", [`${100 - 100 * diskLoss}%`]: "down" },
      };
      const volume = site({ hosts: copies, failures, copies, horizon: 200_000 });
      expectMean(firstLosses(volume, 3000), meanTimeToStaleLoss({ copies, l, m, diskLoss }));
    },
  );

  test.each([
    [0, 5],
    [5, 5],
    [2, 20],
  ])(
    "matches the closed form for two copies with a wait of %i h and a rebuild of %i h onto a host that may fail too",
    (wait, copy) => {
      const store = {
        rebuildAfter: `${wait}h`,
        rebuildAfterDiskLoss: `${wait}h`,
        rebuildBandwidth: `${900_000 / (copy * HOUR)}MB/s`,
      };
      // Repairs are short enough that there is always a host to copy to, but longer than the wait.
      const failures = { repair: "6h", effect: "destroyed" };
      const volume = site({ hosts: 12, failures, copies: 2, store, disk: "900GB", horizon: 100_000 });
      expectMean(firstLosses(volume, 3000), meanTimeToLossOfTwo(l, wait * HOUR, copy * HOUR));
    },
  );
});
