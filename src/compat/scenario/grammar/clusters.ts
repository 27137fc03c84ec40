/** The 0.1.0 grammar of clusters: hosts, instances, placement rules and datastores. */
import { HOUR } from "../../../text/units.ts";
import { OLD_PLATFORM_DEFAULTS } from "../defaults.ts";
import { hostFailures } from "./failures.ts";
import * as policies from "./policies.ts";
import {
  appliedToModel,
  either,
  list,
  map,
  mapOfNamedEntries,
  mapOfNamedSections,
  noLongerSimulated,
  oneOrMore,
  type ParsedBy,
  refined,
  section,
  translated,
} from "./rules.ts";
import {
  amount,
  bandwidthOrUnlimited,
  count,
  cpuAmount,
  distribution,
  duration,
  durationOrNever,
  flag,
  frequency,
  isText,
  number,
  orWord,
  percentage,
  positiveDuration,
  size,
  text,
  word,
} from "./values.ts";

const redundancy = map(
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
  clock: translated(frequency),
  memory: translated(orWord(size, "instance")),
  reserved: translated(map({ cores: number(0), memory: size })),
  numaNodes: translated(count(1, 64)),
  hugePages: translated(size),
  network: translated(amount("bandwidth", { isPositive: true })),
  otherTraffic: translated(amount("percentage", { most: 0.99 })),
  storageNetwork: noLongerSimulated(
    amount("bandwidth", { isPositive: true, infinite: "shared" }),
    (value) => value === Infinity,
    'rebuilds share the migration network; remove it, and limit rebuilds with the datastore\'s "rebuildBandwidth"',
  ),
  cpuClass: translated(count(1, 1000)),
  in: domainMembership,
  boot: translated(orWord(distribution, "instance")),
  joins: translated(positiveDuration),
  age: translated(duration),
  failures: hostFailures,
};

const hosts = section(
  { ...hostFields, groups: mapOfNamedSections(section(hostFields, { oneOf: [["count", "instances"]] })) },
  { oneOf: [["count", "instances", "groups"]] },
);

const shares = either(isText, word("low", "normal", "high"), count(1, 1_000_000));
const reservation = map({ cpu: cpuAmount, memory: size });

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
  limit: appliedToModel(map({ cpu: cpuAmount }, { required: ["cpu"] })),
  shares: appliedToModel(shares),
  priority: translated(word("highest", "high", "medium", "low", "lowest", "disabled")),
  start: translated(distribution),
  storage: translated(text),
  disk: translated(size),
  accessMode: translated(word("ReadWriteMany", "ReadWriteOnce")),
  eviction: translated(word("migrate", "migrate-if-possible", "restart")),
  dedicatedCpu: translated(flag),
  hugePages: translated(flag),
  cpuClass: translated(count(1, 1000)),
  dirtyRate: translated(amount("bandwidth", { usualUnit: "MB/s" })),
  workingSet: translated(workingSet),
  demand: appliedToModel(
    map({
      mean: percentage,
      daily: percentage,
      peak: refined(duration, (value, _, path, checked) => {
        if (value > 24 * HOUR) checked.report(path, "a time of day must not exceed 24h");
        return value;
      }),
      noise: amount("percentage", { most: 10 }),
      correlation: amount("percentage", { most: 0.999999 }),
    }),
  ),
};

/** The grammar rule for whether a placement rule is hard (`must`) or soft (`should`). */
export const placementRuleStrength = word("must", "should");

const rule = map(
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

const store = map(
  {
    domain: text,
    replicas: count(1, 100),
    witnesses: count(0, 100),
    need: count(1, 100),
    layout: word("volumes", "spread"),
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

export const cluster = section(
  {
    platform: translated(word(...Object.keys(OLD_PLATFORM_DEFAULTS))),
    hosts,
    evc: translated(flag),
    pools: translated(mapOfNamedEntries(map({ shares, reservation }))),
    instances: mapOfNamedSections(section({ count: translated(count(1, 1_000_000)), ...instanceFields })),
    rules: appliedToModel(mapOfNamedEntries(rule)),
    storage: appliedToModel(mapOfNamedEntries(store)),
    management: translated(text),
    ...policies,
  },
  { required: ["platform", "hosts"] },
);

export type OldCluster = ParsedBy<typeof cluster>;
export type OldPlacementRule = ParsedBy<typeof rule>;
/** A parsed datastore of a 0.1.0 cluster. */
export type OldStore = ParsedBy<typeof store>;
