/** The 0.1.0 grammar of cluster policies. */
import {
  appliedToModel,
  list,
  mapWithClassifiedFields,
  mapWithFields,
  noLongerSimulated,
  refined,
  translated,
} from "./rules.ts";
import {
  amountWithUnit,
  bandwidthOrUnlimited,
  count,
  cpuAmount,
  distribution,
  duration,
  durationOrNever,
  flag,
  number,
  oneOfKeywords,
  orWord,
  percentage,
  positiveDuration,
  size,
  text,
} from "./values.ts";

const time = appliedToModel(distribution);

const attempts = refined(list(duration, 0), (times, _, path, checked) => {
  if (times.some((at, i) => i > 0 && at <= times[i - 1]))
    checked.report(path, "each attempt must be later than the one before");
  return times;
});

export const recovery = mapWithClassifiedFields({
  method: translated(text),
  detection: appliedToModel(oneOfKeywords("primary", "management", "none")),
  by: appliedToModel(oneOfKeywords("automatic", "operator", "nobody")),
  deadAfter: time,
  primaryLostAfter: time,
  managementGrace: appliedToModel(duration),
  managementBackAfter: time,
  whenSilent: appliedToModel(oneOfKeywords("leave", "fence")),
  fencing: time,
  selfFenceAfter: appliedToModel(durationOrNever),
  minHealthy: appliedToModel(percentage),
  preparation: time,
  isolationResponse: appliedToModel(oneOfKeywords("leave", "power-off", "shut-down")),
  isolatedAfter: time,
  primaryIsolatedAfter: time,
  isolationDelay: time,
  shutDown: time,
  concurrencyPerHost: appliedToModel(count()),
  concurrencyPerLostHost: appliedToModel(count()),
  handling: time,
  attempts: appliedToModel(attempts),
  operator: time,
  whenNoRoom: appliedToModel(oneOfKeywords("wait", "operator")),
  respectSeparation: appliedToModel(flag),
  needsManagement: appliedToModel(flag),
  restartOnReturn: appliedToModel(flag),
  storageLoss: appliedToModel(oneOfKeywords("wait", "restart")),
  storageLossAfter: time,
  returnsHome: appliedToModel(flag),
});

const overcommit = translated(orWord(number(1, 1000), "unlimited"));
const weight = noLongerSimulated(
  number(-1e6),
  (value) => value === 1,
  "placement weights memory, CPU and soft rules equally; remove it, or set it to 1",
);

export const placement = mapWithClassifiedFields({
  strategy: appliedToModel(oneOfKeywords("most-free", "weighers")),
  cpuOvercommit: overcommit,
  memoryOvercommit: overcommit,
  memoryWeight: weight,
  cpuWeight: weight,
  softRuleWeight: weight,
});

export const admission = mapWithClassifiedFields({
  policy: translated(oneOfKeywords("none", "percentage", "slots", "dedicated")),
  hosts: translated(count(0)),
  slotCpu: appliedToModel(cpuAmount),
  slotMemory: appliedToModel(size),
});

export const migration = mapWithClassifiedFields({
  enabled: translated(flag),
  perHost: appliedToModel(count()),
  outboundPerHost: appliedToModel(count()),
  perNetwork: appliedToModel(count()),
  perCluster: appliedToModel(count()),
  streamBandwidth: appliedToModel(bandwidthOrUnlimited),
  downtimeTarget: appliedToModel(duration),
  switchoverLimit: appliedToModel(durationOrNever),
  overhead: time,
  whenNotConverging: appliedToModel(oneOfKeywords("slow-guest", "throttle", "go-on", "abort")),
  progressTimeout: noLongerSimulated(
    durationOrNever,
    (value) => value === Infinity,
    'migrations have no progress timeout; remove it, and limit the total time with "timeoutPerByte"',
  ),
  timeoutPerByte: appliedToModel(amountWithUnit("timePerSize", { isPositive: true, infinite: "never" })),
  timeoutLeastMemory: appliedToModel(size),
  timeoutAction: appliedToModel(oneOfKeywords("abort", "post-copy", "pause")),
});

export const rebalancing = mapWithClassifiedFields({
  enabled: translated(flag),
  strategy: appliedToModel(oneOfKeywords("drs", "deviation", "overload", "low-utilization")),
  threshold: appliedToModel(count(1, 5)),
  deviation: appliedToModel(percentage),
  above: appliedToModel(amountWithUnit("percentage", { most: 10 })),
  below: appliedToModel(percentage),
  repairsRules: appliedToModel(flag),
  interval: appliedToModel(positiveDuration),
  stability: appliedToModel(duration),
  migrationCpu: appliedToModel(number(0, 1000)),
  movesPerRun: appliedToModel(count()),
});

export const maintenance = mapWithClassifiedFields({
  every: translated(amountWithUnit("duration", { isPositive: true, infinite: "never", usualUnit: "d" })),
  first: translated(durationOrNever),
  concurrent: translated(count()),
  work: time,
  whenBlocked: appliedToModel(oneOfKeywords("wait", "power-off")),
  retryAfter: appliedToModel(positiveDuration),
  retries: appliedToModel(count(0)),
  pauseWhenDegraded: appliedToModel(flag),
  keepsVolumes: appliedToModel(flag),
  badPatch: appliedToModel(
    mapWithFields(
      {
        probability: percentage,
        failure: text,
        after: distribution,
        share: percentage,
        noticed: distribution,
      },
      { required: ["probability", "failure", "after", "noticed"] },
    ),
  ),
  mistake: appliedToModel(
    mapWithFields(
      { probability: percentage, failure: text, of: text },
      { required: ["probability", "failure", "of"] },
    ),
  ),
});

export const proactive = mapWithClassifiedFields({
  mode: translated(oneOfKeywords("off", "quarantine", "mixed", "maintenance")),
  delay: time,
});
