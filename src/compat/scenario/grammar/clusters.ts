/** The 0.1.0 grammar of clusters: hosts, instances, placement rules and datastores. */
import { HOUR } from "../../../text/units.ts";
import { OLD_PLATFORM_DEFAULTS } from "../defaults.ts";
import { hostFailuresGrammar } from "./failures.ts";
import * as policies from "./policies.ts";
import {
  appliedToModel,
  either,
  list,
  mapOfNamedEntries,
  mapOfNamedSections,
  mapWithClassifiedFields,
  mapWithFields,
  noLongerSimulated,
  oneOrMore,
  type ParsedBy,
  refined,
  translated,
} from "./rules.ts";
import {
  amountWithUnit,
  bandwidthOrUnlimited,
  clockRateGrammar,
  count,
  cpuAmount,
  distribution,
  duration,
  durationOrNever,
  flag,
  isText,
  number,
  oneOfKeywords,
  orWord,
  percentage,
  positiveDuration,
  size,
  text,
} from "./values.ts";

const redundancy = mapWithFields(
  { of: list(text), atLeast: count(), after: distribution },
  { required: ["of", "atLeast"] },
);

/**
 * The grammar rule for the scenario key `in`, which lists the failure domains that a host or domain is in.
 */
export const domainMembership = appliedToModel(list(either(isText, text, redundancy), 0));
export type DomainMembership = ParsedBy<typeof domainMembership>;

const hostFields = {
  count: translated(count()),
  instances: translated(oneOrMore(text)),
  cores: translated(orWord(count(), "instance")),
  clock: translated(clockRateGrammar),
  memory: translated(orWord(size, "instance")),
  reserved: translated(mapWithFields({ cores: number(0), memory: size })),
  numaNodes: translated(count(1, 64)),
  hugePages: translated(size),
  network: translated(amountWithUnit("bandwidth", { isPositive: true })),
  otherTraffic: translated(amountWithUnit("percentage", { most: 0.99 })),
  storageNetwork: noLongerSimulated(
    amountWithUnit("bandwidth", { isPositive: true, infinite: "shared" }),
    (value) => value === Infinity,
    'rebuilds share the migration network; remove it, and limit rebuilds with the datastore\'s "rebuildBandwidth"',
  ),
  cpuClass: translated(count(1, 1000)),
  in: domainMembership,
  boot: translated(orWord(distribution, "instance")),
  joins: translated(positiveDuration),
  age: translated(duration),
  failures: hostFailuresGrammar,
};

const hosts = mapWithClassifiedFields(
  {
    ...hostFields,
    groups: mapOfNamedSections(mapWithClassifiedFields(hostFields, { oneOf: [["count", "instances"]] })),
  },
  { oneOf: [["count", "instances", "groups"]] },
);

const shares = either(isText, oneOfKeywords("low", "normal", "high"), count(1, 1_000_000));
const reservation = mapWithFields({ cpu: cpuAmount, memory: size });

const workingSet = either(
  (written) => typeof written === "number" || String(written).includes("%"),
  refined(percentage, (value) => ({ isShare: true, value })),
  refined(size, (value) => ({ isShare: false, value })),
);

/** The keys of a group of instances, except for its count. */
export const instanceFields = {
  cpu: translated(number(0.001, 100_000)),
  memory: translated(size),
  pool: translated(text),
  reservation: translated(reservation),
  // refusals.ts rejects a CPU limit that is below the instance's vCPU count, because the simulator no longer
  // models throttling.
  limit: appliedToModel(mapWithFields({ cpu: cpuAmount }, { required: ["cpu"] })),
  shares: appliedToModel(shares),
  priority: translated(oneOfKeywords("highest", "high", "medium", "low", "lowest", "disabled")),
  start: translated(distribution),
  storage: translated(text),
  disk: translated(size),
  accessMode: translated(oneOfKeywords("ReadWriteMany", "ReadWriteOnce")),
  eviction: translated(oneOfKeywords("migrate", "migrate-if-possible", "restart")),
  dedicatedCpu: translated(flag),
  hugePages: translated(flag),
  cpuClass: translated(count(1, 1000)),
  dirtyRate: translated(amountWithUnit("bandwidth", { usualUnit: "MB/s" })),
  workingSet: translated(workingSet),
  demand: appliedToModel(
    mapWithFields({
      mean: percentage,
      daily: percentage,
      peak: refined(duration, (value, _, path, checked) => {
        if (value > 24 * HOUR) checked.report(path, "a time of day must not exceed 24h");
        return value;
      }),
      noise: amountWithUnit("percentage", { most: 10 }),
      correlation: amountWithUnit("percentage", { most: 0.999999 }),
    }),
  ),
};

/** The grammar rule for whether a placement rule is hard (`must`) or soft (`should`). */
export const placementRuleStrength = oneOfKeywords("must", "should");

const rule = mapWithFields(
  {
    separate: list(text),
    together: noLongerSimulated(
      list(text),
      () => false,
      "affinity between instances is not supported; remove the rule, or pin the instances to the same hosts: {pin: [a, b], to: [rack-1]}",
    ),
    pin: list(text),
    to: list(text),
    spread: list(text),
    maxSkew: count(),
    strength: placementRuleStrength,
    over: text,
  },
  { oneOf: [["separate", "together", "pin", "spread"]] },
);

const store = mapWithFields(
  {
    domain: text,
    replicas: count(1, 100),
    witnesses: count(0, 100),
    need: count(1, 100),
    layout: oneOfKeywords("volumes", "spread"),
    over: text,
    pause: distribution,
    rebuildAfter: durationOrNever,
    rebuildAfterDiskLoss: durationOrNever,
    rebuildBandwidth: bandwidthOrUnlimited,
    rebuildsPerHost: count(),
    resync: distribution,
    restore: distribution,
  },
  { exclusive: [["domain", "replicas"]] },
);

export const clusterGrammar = mapWithClassifiedFields(
  {
    platform: translated(oneOfKeywords(...Object.keys(OLD_PLATFORM_DEFAULTS))),
    hosts,
    evc: translated(flag),
    pools: translated(mapOfNamedEntries(mapWithFields({ shares, reservation }))),
    instances: mapOfNamedSections(
      mapWithClassifiedFields({ count: translated(count(1, 1_000_000)), ...instanceFields }),
    ),
    rules: appliedToModel(mapOfNamedEntries(rule)),
    storage: appliedToModel(mapOfNamedEntries(store)),
    management: translated(text),
    ...policies,
  },
  { required: ["platform", "hosts"] },
);

export type OldCluster = ParsedBy<typeof clusterGrammar>;
export type OldPlacementRule = ParsedBy<typeof rule>;
/** A parsed datastore of a 0.1.0 cluster. */
export type OldDatastore = ParsedBy<typeof store>;
