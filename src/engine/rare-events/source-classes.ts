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
  /** The mean failure rate of each member of the class, per second. */
  readonly rates: readonly number[];
  /** The total mean failure rate of the class, per second. */
  readonly rate: number;
  /** The odds p / (1 - p) of failing at each demand. Present only for sources that fail on demand. */
  readonly odds?: number;
  /**
   * The approximate time in seconds for which a natural failure of this class keeps branches from splitting
   * off.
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
 * Returns an upper bound on the share by which a run of `replications` may overestimate downtime. A path has
 * weight 0 while a natural failure lasts, which is unbiased on average, but a run may happen to contain no
 * such failure. This matters for failures that last for months, such as hidden faults. `horizon` is in
 * seconds.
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
 * Quorum members or required hosts get a separate source class if they make up less than this share of their
 * cluster. Otherwise two of them would hardly ever be forced to fail together.
 */
const SMALL_GROUP_SHARE = 1 / 6;

/**
 * Returns a class name for each host. The hosts of a cluster share one name, except for small groups that are
 * quorum members or that a service requires.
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
      // Announced failures and failures that follow aging cannot be forced, because they begin before they
      // occur.
      rate: warning === undefined && aged === undefined ? rateOf(lifetime) : 0,
      lasts: tested / 2 + (isNever(repair) ? 0 : mean(repair)),
    }),
  );
  // Only the order of magnitude of the demand rate matters. Without random failures, all demands are
  // scripted.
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
 * The highest failure probability per rollout for which failures are still forced. Years are synthesized from
 * branches as if failures were a Poisson process, which turns a probability p into 1 - exp(-p). Likelier
 * failures are therefore left to occur naturally.
 */
const MAX_FORCED_PROBABILITY = 0.1;

/**
 * Returns the rollouts per second in which a failure can be forced, or 0 if `probability` is too high for
 * forcing.
 */
function rolloutRate({ every }: Change, probability: number): number {
  return probability > MAX_FORCED_PROBABILITY ? 0 : 1 / every;
}

/** Returns the mean failure rate per second, or 0 if the lifetime distribution has no hazard function. */
function rateOf(lifetime: Model["processes"][number]["lifetime"]): number {
  return hasHazard(lifetime) ? 1 / mean(lifetime) : 0;
}

/**
 * Returns a source that fails with `probability` at each demand, given `demandRate` demands per second. A
 * certain failure gets rate 0, because it need not be forced.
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
