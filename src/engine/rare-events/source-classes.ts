/**
 * Groups the failure sources with known rates into classes for importance sampling. The sources of a class
 * are similar, and are expected to have similar consequences.
 */
import { isNever, mean } from "../../kernel/distributions.ts";
import { hasHazard } from "../../kernel/hazard.ts";
import type { Change } from "../../model/changes.ts";
import { isOnDemand } from "../../model/common-causes.ts";
import type { Model } from "../../model/model.ts";

export interface SourceClass {
  readonly name: string;
  readonly members: readonly number[];
  /** The mean failure rate of each failure source in the class, per second. */
  readonly rates: readonly number[];
  /** The total mean failure rate of the class, per second. */
  readonly rate: number;
  /**
   * The odds p / (1 - p), where p is the probability of failing at each demand. Present only for sources that
   * fail on demand, such as a standby generator.
   */
  readonly odds?: number;
  /**
   * The approximate time in seconds for which an unforced failure of this class lasts. No importance-sampling
   * branch splits off during that time.
   */
  readonly lasts: number;
}

type FailureSource = Pick<SourceClass, "name" | "rate" | "odds" | "lasts">;

export function sourceClasses(model: Model): SourceClass[] {
  const groups = new Map<string, { members: number[]; rates: number[]; odds?: number; lasts: number }>();
  sourcesOf(model).forEach(({ name, rate, odds, lasts }, source) => {
    if (!(rate > 0)) return;
    const group = groups.get(name) ?? { members: [], rates: [], lasts, ...(odds !== undefined && { odds }) };
    group.members.push(source);
    group.rates.push(rate);
    groups.set(name, group);
  });
  return [...groups].map(([name, { rates, ...others }]) => ({
    name,
    ...others,
    rates,
    rate: rates.reduce((sum, rate) => sum + rate, 0),
  }));
}

/**
 * Returns an upper bound on the fraction by which an importance-sampling run may overestimate downtime. While
 * a natural (unforced) failure lasts, the sample path has weight 0, because branches with forced failures
 * represent that time. This is unbiased on average, but a run that happens to contain no natural failure
 * counts the time twice. The error matters for failures that last for months, such as hidden faults.
 * `horizon` is in seconds.
 */
export function unseenShare(classes: readonly SourceClass[], horizon: number, replications: number): number {
  // By the rule of three, a failure expected three times or more is seen at least once with 95 % probability.
  const unseen = classes.filter(({ rate }) => rate * horizon * replications < 3);
  const shares = unseen.map(({ rate, lasts, odds = Infinity }) =>
    Math.min(odds, rate * Math.min(lasts, horizon)),
  );
  return Math.min(
    shares.reduce((sum, share) => sum + share, 0),
    3 / replications,
    1,
  );
}

/** Replaces the digits in a name with "#", so that sources that differ only in their number share a class. */
const withoutNumbers = (name: string) => name.replace(/\d+/g, "#");

/**
 * Hosts that form a quorum or that a service requires get a separate class of failure sources if they make up
 * less than this share of their cluster. Otherwise two of those hosts would hardly ever be forced to fail
 * together.
 */
const SMALL_GROUP_SHARE = 1 / 6;

/**
 * Returns a label for each host. Importance sampling puts the same failure mode of hosts with the same label
 * into one class. The hosts of a cluster share a label, except that hosts in a small group that forms a
 * quorum, or that a service requires, get a separate one.
 */
function kindsOfHosts({ clusters, hosts, quorums, services }: Model): string[] {
  const kinds = hosts.map(({ cluster }) => withoutNumbers(clusters[cluster].name));
  const needed = services.flatMap(({ terms }) => terms.map(({ parts }) => parts));
  const few = [...quorums.map(({ members }) => members), ...needed].flatMap((parts) =>
    parts.filter(
      ({ kind, index }) =>
        kind === "host" && parts.length < SMALL_GROUP_SHARE * clusters[hosts[index].cluster].hosts.length,
    ),
  );
  for (const host of new Set(few.map(({ index }) => index))) kinds[host] += " (few)";
  return kinds;
}

/** Returns all failure sources of the model, in the order defined by ../../model/source-numbers.ts. */
function sourcesOf(model: Model): FailureSource[] {
  const { processes, commonCauses, causes, changes, badChanges, operatorErrors } = model;
  const kinds = kindsOfHosts(model);
  const clocked = processes.map(
    ({ name, owner, subject, cause, lifetime, warning, aged, tested = 0, repair }) => ({
      name: owner === "host" ? `${kinds[subject]} ${causes[cause]}` : withoutNumbers(name),
      // Failures that follow a warning or software aging get rate 0 and are never forced, because the warning
      // or the aging would have had to start earlier.
      rate: warning === undefined && aged === undefined ? rateOf(lifetime) : 0,
      lasts: tested / 2 + (isNever(repair) ? 0 : mean(repair)),
    }),
  );
  // `demands` roughly estimates how often per second a standby component, such as a generator, is called on.
  // Only its order of magnitude matters. It is 0 if the scenario has no random failures, because only
  // scripted events then call on standbys.
  const demands = clocked.some(({ rate }) => rate > 0) ? 1 / model.horizon : 0;
  return [
    ...clocked,
    ...commonCauses.map(({ name, interval, processes: [first] }) => ({
      name: withoutNumbers(name),
      rate: rateOf(interval),
      lasts: clocked[first].lasts,
    })),
    ...processes.map(({ diskLoss, lifetime }, i) =>
      onDemandSource(`${clocked[i].name}, disks lost`, diskLoss, rateOf(lifetime)),
    ),
    ...badChanges.map(({ name, probability, change }) =>
      onDemandSource(name, probability, rolloutRate(changes[change], probability)),
    ),
    ...operatorErrors.map(({ processes: [hit], probability, change }) =>
      onDemandSource(`${clocked[hit].name}, mistake`, probability, rolloutRate(changes[change], probability)),
    ),
    ...commonCauses.map((cause) =>
      onDemandSource(withoutNumbers(cause.name), cause.probability, isOnDemand(cause) ? demands : 0),
    ),
  ];
}

/**
 * Importance sampling forces a rollout to fail only if its failure probability is at most this value. The
 * yearly statistics treat forced failures as a Poisson process, which turns a probability p into 1 - exp(-p),
 * and that is accurate only for small p. Likelier failures are left to occur naturally.
 */
const MAX_FORCED_PROBABILITY = 0.1;

/**
 * Returns how many times per second a recurring change is rolled out. Returns 0 if the failure `probability`
 * per rollout exceeds `MAX_FORCED_PROBABILITY`, because such frequent failures need no importance sampling.
 */
function rolloutRate({ every }: Change, probability: number): number {
  return probability > MAX_FORCED_PROBABILITY ? 0 : 1 / every;
}

/** Returns the mean failure rate per second, or 0 if the lifetime distribution has no hazard function. */
function rateOf(lifetime: Model["processes"][number]["lifetime"]): number {
  return hasHazard(lifetime) ? 1 / mean(lifetime) : 0;
}

/**
 * Returns a failure source that fails with `probability` each time it is needed, which happens `demandRate`
 * times per second. If the probability is 1, the source's rate is set to 0, because importance sampling need
 * not force a failure that always occurs.
 */
function onDemandSource(name: string, probability: number, demandRate: number): FailureSource {
  const rate = probability < 1 ? probability * demandRate : 0;
  return {
    name: `${name} (${Number(probability.toPrecision(12))})`,
    rate,
    odds: probability / (1 - probability),
    lasts: 1 / demandRate,
  };
}
