/** The kinds of failure domains, each with its effect on dependents and its default failure modes. */

import {
  RANGE_OF_EXTRAPOLATED_RATE,
  RANGE_OF_GUESSED_RATE,
  RANGE_OF_GUESSED_TIME,
  RANGE_OF_RATE_MEASURED_ELSEWHERE,
  RANGE_OF_SURVEYED_RATE,
} from "../../catalog/plausible-ranges.ts";
import { ARRAY_START_FAILURE_MODE, NETWORK_DEVICE_BOOT_FAILURE_MODE } from "../../catalog/recovery-tails.ts";
import { assumed, type DefaultTree, type SourcedDefault, sourced } from "../../catalog/sourced-default.ts";
import { STORAGE_SOFTWARE_DOMAIN_KIND } from "../../model/domains.ts";
import type { FailureEffect } from "../../model/effects.ts";
import { SITE_LINK_DOMAIN_KIND } from "../../model/sites.ts";

/** The effect and the default values of one kind of failure domain, such as a rack or a switch. */
export interface DomainKindDefinition {
  readonly effect: FailureEffect;
  /**
   * True if this kind of failure domain is a physical location, such as a rack. Hosts inherit the
   * dependencies of their location.
   */
  readonly isPlace?: true;
  readonly failures: DefaultTree;
  /**
   * The default ride-through time: how long dependent components keep working after the failure domain is
   * lost.
   */
  readonly lasts?: SourcedDefault;
  /**
   * The default recharge time of a reserve such as a battery, as a multiple of the ride-through time that was
   * used up. If absent, `defaultRechargeFactor` supplies the value.
   */
  readonly recharge?: SourcedDefault;
  /**
   * The default startup delay of a failure domain: the time from the return of power until it works again.
   */
  readonly start?: SourcedDefault;
  /**
   * The default failure mode in which the domain does not start when power returns. It applies only if the
   * scenario has a cluster on a platform other than `plain`.
   */
  readonly noStart?: DefaultTree;
}

/**
 * Returns the default recharge factor for a kind of failure domain: the time to recharge, divided by the
 * ride-through time that was used up. A power loss is assumed to drain a battery, whereas network and storage
 * timeouts reset immediately.
 */
export function defaultRechargeFactor({ effect, recharge }: DomainKindDefinition): SourcedDefault {
  if (recharge !== undefined) return recharge;
  if (effect !== "down")
    return sourced(0, "not a battery: the full ride-through time applies to every outage");
  return sourced(10, "recharging takes about ten times the discharge time (Eaton, UPS batteries)");
}

const SWITCH_START = assumed(
  "150s..5m",
  "a switch forwards traffic after 150 s or more (Dell S6000 and S4048-ON, optimized boot time)",
);

const FIVE_NINES = "a dual-controller array at five nines, about five minutes of downtime per year";

const ARRAY_OUTAGE = {
  mtbf: assumed("10y", FIVE_NINES, RANGE_OF_EXTRAPOLATED_RATE),
  repair: assumed({ median: "30m", p95: "3h" }, FIVE_NINES, RANGE_OF_GUESSED_TIME),
};

const LIKE_AN_ARRAY = "storage software is assumed to fail like an array, so that no product is favored";

const REOPT = "NREL, REopt.jl, backup_reliability: defaults for commercial generators";
const ON_SITE_REPAIR = assumed(
  { median: "4h", p95: "24h" },
  "a technician must come on site, sometimes with a spare part",
  RANGE_OF_GUESSED_TIME,
);

const SITE_OUTAGES = {
  outage: {
    mtbf: assumed(
      "40y",
      "about one in ten of the outages in uptime-survey-2024 is serious",
      RANGE_OF_EXTRAPOLATED_RATE,
    ),
    repair: assumed(
      { median: "2h", p95: "12h" },
      "typically a few hours, occasionally a day",
      RANGE_OF_GUESSED_TIME,
    ),
  },
};

const DEVICE_REPAIR = assumed(
  { median: "15m", p95: "6h" },
  "most outages last minutes, some last hours (network-2011)",
  RANGE_OF_GUESSED_TIME,
);

/**
 * Returns the default failure modes of a network device with the annualized failure rate `afr`, based on the
 * field data set `network-2011`.
 */
function device(afr: string): DefaultTree {
  return {
    outage: {
      afr: sourced(afr, "network-2011", RANGE_OF_RATE_MEASURED_ELSEWHERE),
      repair: DEVICE_REPAIR,
    },
  };
}

/**
 * The defaults for a device that comes in redundant pairs in a host or storage array, such as a power supply
 * or controller.
 */
const REDUNDANT_PART: DomainKindDefinition = {
  effect: "down",
  failures: {
    outage: {
      afr: assumed("1%", "no published measurements were found", RANGE_OF_GUESSED_RATE),
      repair: assumed("4h..3d", "hot-swapped once a spare part is available", RANGE_OF_GUESSED_TIME),
    },
  },
};

export const DOMAIN_KINDS: Readonly<Record<string, DomainKindDefinition>> = {
  site: { effect: "down", isPlace: true, failures: SITE_OUTAGES },
  zone: { effect: "down", isPlace: true, failures: SITE_OUTAGES },
  room: { effect: "down", isPlace: true, failures: SITE_OUTAGES },
  row: { effect: "down", isPlace: true, failures: {} },
  rack: {
    effect: "down",
    isPlace: true,
    failures: {
      outage: {
        mtbf: assumed(
          "25y",
          "one tenth of the rate in a large cluster's first year (google-cluster-year)",
          RANGE_OF_EXTRAPOLATED_RATE,
        ),
        repair: assumed("1h..6h", "as in google-cluster-year", RANGE_OF_GUESSED_TIME),
      },
    },
  },
  feed: {
    effect: "down",
    failures: {
      outage: {
        mtbf: assumed("5y", "a power feed fails about once in five years", RANGE_OF_EXTRAPOLATED_RATE),
        repair: assumed(
          { median: "1h", p95: "8h" },
          "typically an hour, occasionally a working day",
          RANGE_OF_GUESSED_TIME,
        ),
      },
    },
  },
  "power-supply": REDUNDANT_PART,
  controller: REDUNDANT_PART,
  battery: { effect: "down", failures: {}, lasts: assumed("10m", "a common UPS runtime") },
  generator: {
    effect: "down",
    failures: {
      "no-start": {
        chance: sourced("0.94%", REOPT, RANGE_OF_RATE_MEASURED_ELSEWHERE),
        repair: ON_SITE_REPAIR,
      },
      stops: {
        chance: sourced("100%", "every generator eventually fails if it runs long enough"),
        after: sourced({ exponential: "1100h" }, REOPT, RANGE_OF_RATE_MEASURED_ELSEWHERE),
        repair: ON_SITE_REPAIR,
      },
    },
    start: sourced("10s", "NFPA 110, type 10: power is restored within 10 s"),
  },
  cooling: {
    effect: "down",
    failures: {
      overheating: {
        mtbf: assumed(
          "20y",
          "one tenth of the rate in a large cluster's first year (google-cluster-year)",
          RANGE_OF_EXTRAPOLATED_RATE,
        ),
        repair: assumed("1d..2d", "as in google-cluster-year", RANGE_OF_GUESSED_TIME),
      },
    },
    recharge: assumed(1, "a room takes about as long to cool down as to heat up"),
  },
  switch: {
    effect: "cut-off",
    failures: device("5%"),
    start: SWITCH_START,
    noStart: NETWORK_DEVICE_BOOT_FAILURE_MODE,
  },
  network: { effect: "cut-off", failures: device("10%") },
  [SITE_LINK_DOMAIN_KIND]: {
    effect: "cut-off",
    failures: {
      cut: {
        mtbf: assumed("2y", "a fiber cut or a carrier's fault on a single path", RANGE_OF_GUESSED_RATE),
        repair: assumed(
          { median: "2h", p95: "12h" },
          "a carrier reroutes or splices the fiber",
          RANGE_OF_GUESSED_TIME,
        ),
      },
    },
  },
  router: {
    effect: "cut-off",
    failures: device("10%"),
    start: SWITCH_START,
    noStart: NETWORK_DEVICE_BOOT_FAILURE_MODE,
  },
  "load-balancer": {
    effect: "cut-off",
    failures: device("20%"),
    start: SWITCH_START,
    noStart: NETWORK_DEVICE_BOOT_FAILURE_MODE,
  },
  software: {
    effect: "cut-off",
    failures: {
      fault: {
        mtbf: assumed("1y", "one fault per year that needs manual repair", RANGE_OF_GUESSED_RATE),
        repair: assumed(
          { median: "1h", p95: "8h" },
          "typically an hour, occasionally a working day",
          RANGE_OF_GUESSED_TIME,
        ),
      },
    },
  },
  management: {
    effect: "isolate",
    failures: device("5%"),
    start: SWITCH_START,
    noStart: NETWORK_DEVICE_BOOT_FAILURE_MODE,
  },
  array: {
    effect: "stall",
    failures: { outage: ARRAY_OUTAGE },
    noStart: ARRAY_START_FAILURE_MODE,
    start: assumed(
      "10m..30m",
      "power-on self-tests; up to 2 h if batteries must charge first (IBM SVC 7.8, powering on)",
    ),
  },
  [STORAGE_SOFTWARE_DOMAIN_KIND]: {
    effect: "stall",
    failures: {
      fault: {
        mtbf: assumed(ARRAY_OUTAGE.mtbf.value, LIKE_AN_ARRAY, RANGE_OF_EXTRAPOLATED_RATE),
        repair: assumed(ARRAY_OUTAGE.repair.value, LIKE_AN_ARRAY, RANGE_OF_GUESSED_TIME),
      },
    },
  },
  backup: {
    effect: "down",
    failures: {
      useless: {
        mtbf: assumed(
          "16 months",
          "chosen so that 30 % of restores fail, as in vendor surveys (At-Bay 31 %, Veeam 34 %)",
          RANGE_OF_SURVEYED_RATE,
        ),
        tested: assumed("1y", "restores are tested once a year"),
        repair: assumed(
          { median: "1d", p95: "7d" },
          "an older backup is found, or the data is reconstructed",
          RANGE_OF_GUESSED_TIME,
        ),
      },
    },
  },
  batch: { effect: "down", failures: {} },
};

/**
 * For each kind of failure domain, other words that unambiguously mean that kind, such as "san" for "array".
 */
const SYNONYMS: Readonly<Record<string, readonly string[]>> = {
  // "witness", "arbiter" and "qdevice" name a tie-breaking voter in a quorum. It usually runs at a separate
  // location, and the model only needs to know whether it is available. A site with no hosts is enough for
  // that.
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

/**
 * Returns the kind of domain that a name implies, as in `fast-array`, `racks`, `ups-a` or `az1`, or
 * undefined.
 */
export function domainKindImpliedBy(name: string): string | undefined {
  const words = name
    .toLowerCase()
    .split(/[\s_-]+/)
    .map((word) => word.replace(/\d+$/, ""));
  const kindFor = (word: string) => Object.keys(SYNONYMS).find((kind) => SYNONYMS[kind].includes(word));
  const singular = words.map((word) => kindFor(word) ?? word.replace(/s$/, ""));
  const among = (kinds: readonly string[]) => lastDomainKindWordInName(singular.join("-"), kinds);
  // The kind `backup` is tried last, so that a domain named `feed-backup` is classified as a power feed.
  return among(Object.keys(DOMAIN_KINDS).filter((kind) => kind !== "backup")) ?? among(["backup"]);
}

/**
 * Returns the last word of a hyphenated `name` that is one of `kinds`, such as "array" in `fast-array` or
 * "feed" in `feed-a`. If several kinds end at that word, the longest wins.
 */
export function lastDomainKindWordInName(name: string, kinds: readonly string[]): string | undefined {
  const words = `-${name.toLowerCase()}-`;
  const found = kinds.filter((kind) => words.includes(`-${kind}-`));
  const endOf = (kind: string): number => words.lastIndexOf(`-${kind}-`) + kind.length;
  return found.sort((a, b) => endOf(b) - endOf(a) || b.length - a.length)[0];
}
