/** Kinds of domains: what the loss of one does to what needs it, and how often that happens unless a scenario says so. */
import { assumed, type Fact, type Facts, fact } from "../../catalog/fact.ts";
import type { Effect } from "../../model/effects.ts";

export interface Kind {
  readonly effect: Effect;
  /** Something stands in it: what it needs, the hosts in it need. */
  readonly isPlace?: true;
  readonly failures: Facts;
  /** What needs it goes on so long without it. */
  readonly lasts?: Fact;
  /** How many times as long as that was used it takes to come back, unless it is a battery. */
  readonly recharge?: Fact;
  /** From having its power back to working. */
  readonly start?: Fact;
}

/** What loses its power lives on a battery; what only loses a connection or its disks waits, each time anew. */
export function rechargeOf({ effect, recharge }: Kind): Fact {
  if (recharge !== undefined) return recharge;
  if (effect !== "down") return fact(0, "not a battery: the full ride-through time applies to every outage");
  return fact(10, "recharging takes about ten times the discharge time (Eaton, UPS batteries)");
}

const SWITCH_START = assumed(
  "150s..5m",
  "a switch forwards traffic after 150 s or more (Dell S6000 and S4048-ON, optimized boot time)",
);

const FIVE_NINES = "a dual-controller array at five nines, about five minutes of downtime per year";

const REOPT = "NREL, REopt.jl, backup_reliability: defaults for commercial generators";
const MECHANIC = assumed(
  { median: "4h", p95: "24h" },
  "a technician must come on site, sometimes with a spare part",
);

const SERIOUS = {
  outage: {
    mtbf: assumed("40y", "about one in ten of the outages in uptime-survey-2024 is serious"),
    repair: assumed({ median: "2h", p95: "12h" }, "typically a few hours, occasionally a day"),
  },
};

/** So many of them fail in a year (network-2011). */
function device(afr: string): Facts {
  return {
    outage: {
      afr: fact(afr, "network-2011"),
      repair: assumed(
        { median: "15m", p95: "6h" },
        "most outages last minutes, some last hours (network-2011)",
      ),
    },
  };
}

/** One of two in a host or an array, either of which is enough. */
const SPARED: Kind = {
  effect: "down",
  failures: {
    outage: {
      afr: assumed("1%", "no published measurements were found"),
      repair: assumed("4h..3d", "hot-swapped once a spare part is available"),
    },
  },
};

export const KINDS: Readonly<Record<string, Kind>> = {
  site: { effect: "down", isPlace: true, failures: SERIOUS },
  zone: { effect: "down", isPlace: true, failures: SERIOUS },
  room: { effect: "down", isPlace: true, failures: SERIOUS },
  row: { effect: "down", isPlace: true, failures: {} },
  rack: {
    effect: "down",
    isPlace: true,
    failures: {
      outage: {
        mtbf: assumed("25y", "one tenth of the rate in a large cluster's first year (google-cluster-year)"),
        repair: assumed("1h..6h", "as in google-cluster-year"),
      },
    },
  },
  feed: {
    effect: "down",
    failures: {
      outage: {
        mtbf: assumed("5y", "a power feed fails about once in five years"),
        repair: assumed({ median: "1h", p95: "8h" }, "typically an hour, occasionally a working day"),
      },
    },
  },
  "power-supply": SPARED,
  controller: SPARED,
  battery: { effect: "down", failures: {}, lasts: assumed("10m", "a common UPS runtime") },
  generator: {
    effect: "down",
    failures: {
      "no-start": { chance: fact("0.94%", REOPT), repair: MECHANIC },
      stops: {
        chance: fact("100%", "every generator eventually fails if it runs long enough"),
        after: fact({ exponential: "1100h" }, REOPT),
        repair: MECHANIC,
      },
    },
    start: fact("10s", "NFPA 110, type 10: power is restored within 10 s"),
  },
  cooling: {
    effect: "down",
    failures: {
      overheating: {
        mtbf: assumed("20y", "one tenth of the rate in a large cluster's first year (google-cluster-year)"),
        repair: assumed("1d..2d", "as in google-cluster-year"),
      },
    },
    recharge: assumed(1, "a room takes about as long to cool down as to heat up"),
  },
  switch: { effect: "cut-off", failures: device("5%"), start: SWITCH_START },
  network: { effect: "cut-off", failures: device("10%") },
  router: { effect: "cut-off", failures: device("10%"), start: SWITCH_START },
  "load-balancer": { effect: "cut-off", failures: device("20%"), start: SWITCH_START },
  software: {
    effect: "cut-off",
    failures: {
      fault: {
        mtbf: assumed("1y", "one fault per year that needs manual repair"),
        repair: assumed({ median: "1h", p95: "8h" }, "typically an hour, occasionally a working day"),
      },
    },
  },
  management: { effect: "isolate", failures: device("5%"), start: SWITCH_START },
  array: {
    effect: "stall",
    failures: {
      outage: {
        mtbf: assumed("10y", FIVE_NINES),
        repair: assumed({ median: "30m", p95: "3h" }, FIVE_NINES),
      },
    },
    start: assumed(
      "10m..30m",
      "power-on self-tests; up to 2 h if batteries must charge first (IBM SVC 7.8, powering on)",
    ),
  },
  backup: {
    effect: "down",
    failures: {
      useless: {
        mtbf: assumed(
          "16 months",
          "chosen so that 30 % of restores fail, as in vendor surveys (At-Bay 31 %, Veeam 34 %)",
        ),
        tested: assumed("1y", "restores are tested once a year"),
        repair: assumed(
          { median: "1d", p95: "7d" },
          "an older backup is found, or the data is reconstructed",
        ),
      },
    },
  },
  batch: { effect: "down", failures: {} },
};

/** Words that can only mean one kind. */
const CALLED: Readonly<Record<string, readonly string[]>> = {
  // Of a place that only votes nothing matters but its vote.
  site: ["datacenter", "datacentre", "dc", "office", "branch", "building", "witness", "arbiter", "qdevice"],
  zone: ["az"],
  room: ["hall"],
  rack: ["cabinet"],
  feed: ["mains", "pdu"],
  "power-supply": ["psu"],
  battery: ["ups"],
  generator: ["genset"],
  switch: ["tor", "switches"],
  network: ["provider", "uplink", "internet", "link"],
  router: ["firewall"],
  array: ["san"],
};

/** The kind of domain that a name tells: `fast-array`, `racks`, `ups-a`, `az1`. */
export function kindOfName(name: string): string | undefined {
  const words = name
    .toLowerCase()
    .split(/[\s_-]+/)
    .map((word) => word.replace(/\d+$/, ""));
  const kindFor = (word: string) => Object.keys(CALLED).find((kind) => CALLED[kind].includes(word));
  const singular = words.map((word) => kindFor(word) ?? word.replace(/s$/, ""));
  const among = (kinds: readonly string[]) => kindInName(singular.join("-"), kinds);
  // `feed-backup` is a feed.
  return among(Object.keys(KINDS).filter((kind) => kind !== "backup")) ?? among(["backup"]);
}

/** The kind that a name tells, as its last word that is one: `fast-array`, `feed-a`. */
export function kindInName(name: string, kinds: readonly string[]): string | undefined {
  const words = `-${name.toLowerCase()}-`;
  const found = kinds.filter((kind) => words.includes(`-${kind}-`));
  return found.sort((a, b) => words.lastIndexOf(`-${b}-`) - words.lastIndexOf(`-${a}-`))[0];
}
