import { describe, expect, test } from "vitest";
import { Simulation } from "../../src/engine/simulation.ts";
import type { Model } from "../../src/model/model.ts";
import { modelOf, type Part } from "../behaviour/timelines/story.ts";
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
  /** Copies, one of which is enough. */
  readonly copies: number;
  /** What else is not as in a store that takes no time and builds nothing anew. */
  readonly store?: Part;
  /** With 0 B copies take no time. */
  readonly disk?: string;
  readonly horizon: number;
  /** The instance is on one more host, which never fails and is not needed for pieces: it hangs with its volume only. */
  readonly apart?: boolean;
}

/** One volume on hosts that fail every 100 h; a piece that is back is up to date in no time. */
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

/** Times of the first loss of data, s. The horizon is so far that there always is one. */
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

describe("share of time a volume is unavailable", () => {
  function unavailabilityOf(copies: number, need: number, replications: number): number[] {
    const volume = site({ hosts: copies, copies, store: { need }, horizon: 40_000, apart: true });
    // The host that the instance is on, the last, takes no copies.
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

  test("two of three copies needed: binomial tail", () => {
    const exact = kOfN.unavailability({ n: 3, need: 2, failureRate: l, repairRate: m });
    expectMean(unavailabilityOf(3, 2, 100), exact);
  });

  test.each([2, 3])("one of %i copies is enough, the last to fail must return", (copies) => {
    const exact = unavailabilityOfCopies({ copies, l, m });
    // Not while all are down, but until the last one that was up is back.
    const allDown = kOfN.unavailability({ n: copies, need: 1, failureRate: l, repairRate: m });
    expect(exact / allDown).toBeGreaterThan(1.8);
    expectMean(unavailabilityOf(copies, 1, 150 * copies), exact, 0.025);
  });
});

describe("mean time to the loss of data", () => {
  const destroyed = { mttr: "10h", effect: "destroyed" };

  test("two copies, made anew on the host when it is repaired: (3 l + m) / (2 l^2)", () => {
    const volume = site({ hosts: 2, failures: destroyed, copies: 2, horizon: 20_000 });
    expectMean(firstLosses(volume, 4000), meanTimeToDataLoss(2, l, m, Infinity));
  });

  test("three copies: (11 l^2 + 7 l m + 2 m^2) / (6 l^3)", () => {
    const volume = site({ hosts: 3, failures: destroyed, copies: 3, horizon: 100_000 });
    expectMean(firstLosses(volume, 3000), meanTimeToDataLossThreeParallel(l, m));
  });

  test.each([
    [2, 0.2],
    [3, 0.6],
  ])("%i copies, the last of which is destroyed with probability %d", (copies, diskLoss) => {
    const failures = {
      mttr: "10h",
      effect: { [`${100 * diskLoss}%`]: "destroyed", [`${100 - 100 * diskLoss}%`]: "down" },
    };
    const volume = site({ hosts: copies, failures, copies, horizon: 200_000 });
    expectMean(firstLosses(volume, 3000), meanTimeToStaleLoss({ copies, l, m, diskLoss }));
  });

  test.each([
    [0, 5],
    [5, 5],
    [2, 20],
  ])("two copies, awaited for %i h and then copied for %i h to a host that may fail too", (wait, copy) => {
    const store = {
      rebuildAfterDiskLoss: `${wait}h`,
      rebuildBandwidth: `${900_000 / (copy * HOUR)}MB/s`,
    };
    // There are always others to copy to: repairs are short, but longer than the wait.
    const failures = { repair: "6h", effect: "destroyed" };
    const volume = site({ hosts: 12, failures, copies: 2, store, disk: "900GB", horizon: 100_000 });
    expectMean(firstLosses(volume, 3000), meanTimeToLossOfTwo(l, wait * HOUR, copy * HOUR));
  });
});
