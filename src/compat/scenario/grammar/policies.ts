/** The 0.1.0 grammar of cluster policies. */
import { applied, list, map, refined, removed, section, translated } from "./rules.ts";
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

const time = applied(distribution);

const attempts = refined(list(duration, 0), (times, _, path, checked) => {
  if (times.some((at, i) => i > 0 && at <= times[i - 1]))
    checked.report(path, "each attempt must be later than the one before");
  return times;
});

export const recovery = section({
  method: translated(text),
  detection: applied(word("primary", "management", "none")),
  by: applied(word("automatic", "operator", "nobody")),
  deadAfter: time,
  primaryLostAfter: time,
  managementGrace: applied(duration),
  managementBackAfter: time,
  whenSilent: applied(word("leave", "fence")),
  fencing: time,
  selfFenceAfter: applied(durationOrNever),
  minHealthy: applied(percentage),
  preparation: time,
  isolationResponse: applied(word("leave", "power-off", "shut-down")),
  isolatedAfter: time,
  primaryIsolatedAfter: time,
  isolationDelay: time,
  shutDown: time,
  concurrencyPerHost: applied(count()),
  concurrencyPerLostHost: applied(count()),
  handling: time,
  attempts: applied(attempts),
  operator: time,
  whenNoRoom: applied(word("wait", "operator")),
  respectSeparation: applied(flag),
  needsManagement: applied(flag),
  restartOnReturn: applied(flag),
  storageLoss: applied(word("wait", "restart")),
  storageLossAfter: time,
  returnsHome: applied(flag),
});

const overcommit = translated(orWord(number(1, 1000), "unlimited"));
const weight = removed(
  number(-1e6),
  (value) => value === 1,
  "placement weights memory, CPU and soft rules equally; remove it, or set it to 1",
);

export const placement = section({
  strategy: applied(word("most-free", "weighers")),
  cpuOvercommit: overcommit,
  memoryOvercommit: overcommit,
  memoryWeight: weight,
  cpuWeight: weight,
  softRuleWeight: weight,
});

export const admission = section({
  policy: translated(word("none", "percentage", "slots", "dedicated")),
  hosts: translated(count(0)),
  slotCpu: applied(cpuAmount),
  slotMemory: applied(size),
});

export const migration = section({
  enabled: translated(flag),
  perHost: applied(count()),
  outboundPerHost: applied(count()),
  perNetwork: applied(count()),
  perCluster: applied(count()),
  streamBandwidth: applied(bandwidthOrUnlimited),
  downtimeTarget: applied(duration),
  switchoverLimit: applied(durationOrNever),
  overhead: time,
  whenNotConverging: applied(word("slow-guest", "throttle", "go-on", "abort")),
  progressTimeout: removed(
    durationOrNever,
    (value) => value === Infinity,
    'migrations have no progress timeout; remove it, and limit the total time with "timeoutPerByte"',
  ),
  timeoutPerByte: applied(amount("timePerSize", { isPositive: true, infinite: "never" })),
  timeoutLeastMemory: applied(size),
  timeoutAction: applied(word("abort", "post-copy", "pause")),
});

export const rebalancing = section({
  enabled: translated(flag),
  strategy: applied(word("drs", "deviation", "overload", "low-utilization")),
  threshold: applied(count(1, 5)),
  deviation: applied(percentage),
  above: applied(amount("percentage", { most: 10 })),
  below: applied(percentage),
  repairsRules: applied(flag),
  interval: applied(positiveDuration),
  stability: applied(duration),
  migrationCpu: applied(number(0, 1000)),
  movesPerRun: applied(count()),
});

export const maintenance = section({
  every: translated(amount("duration", { isPositive: true, infinite: "never", usualUnit: "d" })),
  first: translated(durationOrNever),
  concurrent: translated(count()),
  work: time,
  whenBlocked: applied(word("wait", "power-off")),
  retryAfter: applied(positiveDuration),
  retries: applied(count(0)),
  pauseWhenDegraded: applied(flag),
  keepsVolumes: applied(flag),
  badPatch: applied(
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
  mistake: applied(
    map({ probability: percentage, failure: text, of: text }, { required: ["probability", "failure", "of"] }),
  ),
});

export const proactive = section({
  mode: translated(word("off", "quarantine", "mixed", "maintenance")),
  delay: time,
});
