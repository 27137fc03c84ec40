/** The 0.1.0 grammar of cluster policies. */
import { appliedToModel, list, map, noLongerSimulated, refined, section, translated } from "./rules.ts";
import {
  amount,
  bandwidthOrUnlimited,
  count,
  cpuAmount,
  distribution,
  duration,
  durationOrNever,
  flag,
  number,
  orWord,
  percentage,
  positiveDuration,
  size,
  text,
  word,
} from "./values.ts";

const time = appliedToModel(distribution);

const attempts = refined(list(duration, 0), (times, _, path, checked) => {
  if (times.some((at, i) => i > 0 && at <= times[i - 1]))
    checked.report(path, "each attempt must be later than the one before");
  return times;
});

export const recovery = section({
  method: translated(text),
  detection: appliedToModel(word("primary", "management", "none")),
  by: appliedToModel(word("automatic", "operator", "nobody")),
  deadAfter: time,
  primaryLostAfter: time,
  managementGrace: appliedToModel(duration),
  managementBackAfter: time,
  whenSilent: appliedToModel(word("leave", "fence")),
  fencing: time,
  selfFenceAfter: appliedToModel(durationOrNever),
  minHealthy: appliedToModel(percentage),
  preparation: time,
  isolationResponse: appliedToModel(word("leave", "power-off", "shut-down")),
  isolatedAfter: time,
  primaryIsolatedAfter: time,
  isolationDelay: time,
  shutDown: time,
  concurrencyPerHost: appliedToModel(count()),
  concurrencyPerLostHost: appliedToModel(count()),
  handling: time,
  attempts: appliedToModel(attempts),
  operator: time,
  whenNoRoom: appliedToModel(word("wait", "operator")),
  respectSeparation: appliedToModel(flag),
  needsManagement: appliedToModel(flag),
  restartOnReturn: appliedToModel(flag),
  storageLoss: appliedToModel(word("wait", "restart")),
  storageLossAfter: time,
  returnsHome: appliedToModel(flag),
});

const overcommit = translated(orWord(number(1, 1000), "unlimited"));
const weight = noLongerSimulated(
  number(-1e6),
  (value) => value === 1,
  "placement weights memory, CPU and soft rules equally; remove it, or set it to 1",
);

export const placement = section({
  strategy: appliedToModel(word("most-free", "weighers")),
  cpuOvercommit: overcommit,
  memoryOvercommit: overcommit,
  memoryWeight: weight,
  cpuWeight: weight,
  softRuleWeight: weight,
});

export const admission = section({
  policy: translated(word("none", "percentage", "slots", "dedicated")),
  hosts: translated(count(0)),
  slotCpu: appliedToModel(cpuAmount),
  slotMemory: appliedToModel(size),
});

export const migration = section({
  enabled: translated(flag),
  perHost: appliedToModel(count()),
  outboundPerHost: appliedToModel(count()),
  perNetwork: appliedToModel(count()),
  perCluster: appliedToModel(count()),
  streamBandwidth: appliedToModel(bandwidthOrUnlimited),
  downtimeTarget: appliedToModel(duration),
  switchoverLimit: appliedToModel(durationOrNever),
  overhead: time,
  whenNotConverging: appliedToModel(word("slow-guest", "throttle", "go-on", "abort")),
  progressTimeout: noLongerSimulated(
    durationOrNever,
    (value) => value === Infinity,
    'migrations have no progress timeout; remove it, and limit the total time with "timeoutPerByte"',
  ),
  timeoutPerByte: appliedToModel(amount("timePerSize", { isPositive: true, infinite: "never" })),
  timeoutLeastMemory: appliedToModel(size),
  timeoutAction: appliedToModel(word("abort", "post-copy", "pause")),
});

export const rebalancing = section({
  enabled: translated(flag),
  strategy: appliedToModel(word("drs", "deviation", "overload", "low-utilization")),
  threshold: appliedToModel(count(1, 5)),
  deviation: appliedToModel(percentage),
  above: appliedToModel(amount("percentage", { most: 10 })),
  below: appliedToModel(percentage),
  repairsRules: appliedToModel(flag),
  interval: appliedToModel(positiveDuration),
  stability: appliedToModel(duration),
  migrationCpu: appliedToModel(number(0, 1000)),
  movesPerRun: appliedToModel(count()),
});

export const maintenance = section({
  every: translated(amount("duration", { isPositive: true, infinite: "never", usualUnit: "d" })),
  first: translated(durationOrNever),
  concurrent: translated(count()),
  work: time,
  whenBlocked: appliedToModel(word("wait", "power-off")),
  retryAfter: appliedToModel(positiveDuration),
  retries: appliedToModel(count(0)),
  pauseWhenDegraded: appliedToModel(flag),
  keepsVolumes: appliedToModel(flag),
  badPatch: appliedToModel(
    map(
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
    map({ probability: percentage, failure: text, of: text }, { required: ["probability", "failure", "of"] }),
  ),
});

export const proactive = section({
  mode: translated(word("off", "quarantine", "mixed", "maintenance")),
  delay: time,
});
