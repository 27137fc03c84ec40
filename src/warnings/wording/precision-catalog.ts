/** Defines the wording of the warnings about services whose estimates did not reach the target precision. */

import { formatCount, formatCountWithNoun } from "../../text/format/format.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";
import { DURATION_UNIT_SCALE, formatRoughValue, UNITLESS_SCALE } from "../../text/format/rough.ts";
import { YEAR } from "../../text/units.ts";

/**
 * The figures of a warning about imprecise services. A precision is the relative half-width of the confidence
 * interval of a service's downtime.
 */
export interface ImprecisionFigures {
  /** The target precision. */
  readonly precision: number;
  /** The precision of the least precise service. Absent if the precision of every service is unknown. */
  readonly reached?: number;
  /**
   * The number of replications needed for all these services to reach the target precision. Absent if it
   * cannot be estimated.
   */
  readonly needed?: number;
  /** The number of services that had no outage. */
  readonly unseen?: number;
  /**
   * Set if `reached` is the precision of an estimate that decides an SLO, instead of the precision of the
   * total downtime.
   */
  readonly measure?: "slo";
  /** A description of the estimate that `reached` refers to, such as "the degraded time". */
  readonly figure?: string;
}

export const PRECISION_WARNINGS = {
  "precision-not-reached": {
    description: "`--precision` needs more replications than allowed.",
    message: (
      [service]: readonly string[],
      { precision, reached, maximum }: ImprecisionFigures & { readonly maximum: number },
    ): string =>
      `${service}: The requested precision of ${formatPrecision(precision)} needs more than the maximum of ` +
      `${formatCountWithNoun(maximum, "replication")}.${reached === undefined ? "" : ` The run reached ${formatPrecision(reached)}.`}`,
  },
  "default-limit-reached": {
    description: "A run of the default size reached its work limit before ±5 %.",
    message: (services: readonly string[], figures: ImprecisionFigures): string =>
      imprecisionText(services, figures, "limit"),
  },
  "imprecise-without-slo": {
    description: "The default run size left services without an SLO imprecise.",
    message: (services: readonly string[], figures: ImprecisionFigures): string =>
      imprecisionText(services, figures, "no SLO"),
  },
  "lasting-effect": {
    description: "The run is too short for the harm that outlasts a rare failure.",
    message: (
      services: readonly string[],
      { measure, needed }: { readonly measure: "downtime" | "degraded"; readonly needed: number },
    ): string =>
      `${formatAbridgedNameList(services, NAMES_MAX, " and ")}: Rare failures have a lasting effect on ` +
      `${measure === "downtime" ? "downtime" : "degraded time"} that this run may have missed, so the ` +
      `interval is widened. To sample it, use --replications ${BigInt(needed)} or more` +
      `${measure === "downtime" ? "" : ", with --method plain for speed"}.`,
  },
  "unforced-failure": {
    description: "The run is too short for a rare failure that importance sampling cannot force.",
    message: (services: readonly string[], { causes, needed }: UnforceableFailureFigures): string =>
      `${formatAbridgedNameList(services, NAMES_MAX, " and ")}: This run may have missed ${causes}, which importance ` +
      `sampling cannot force, so the interval is widened. Use --replications ${BigInt(needed)} or more.`,
  },
  "unsampled-rollout": {
    description: "The run has seen fewer than ten rollouts of a rare change, or collisions of two changes.",
    message: (services: readonly string[], { causes, needed }: UnforceableFailureFigures): string =>
      `${formatAbridgedNameList(services, NAMES_MAX, " and ")}: This run has seen too few rollouts of ${causes}, ` +
      `so the interval is widened. Use --replications ${BigInt(needed)} or more.`,
  },
  "unseen-failure": {
    description:
      "Plain Monte Carlo has not seen a rare failure that could move the downtime beyond its interval.",
    message: unseenFailureText,
  },
  "unsampled-overlaps": {
    description:
      "A failure that cannot be forced removes redundancy, and the run seldom sees a second one meanwhile.",
    message: (services: readonly string[], { causes, needed }: UnforceableFailureFigures): string =>
      `${formatAbridgedNameList(services, NAMES_MAX, " and ")}: Importance sampling cannot force ${causes}, so overlaps ` +
      `with other failures are unsampled, and the interval is widened. Approximate the rate with mtbf, or ` +
      `use --replications ${BigInt(needed)}.`,
  },
  "unsampled-placement": {
    description: "The run is too short for a rare placement that adds a single point of failure.",
    message: (services: readonly string[], { needed, rule, instances }: PlacementFigures): string =>
      `${formatAbridgedNameList(services, NAMES_MAX, " and ")}: A rare placement makes redundant members share one ` +
      "failure domain. This run may have missed it, so the interval is widened. " +
      (rule === undefined
        ? `Add an apart rule, or use --replications ${BigInt(needed)} or more.`
        : `To prevent the placement, give ${instances} the rule "${rule}". More --replications only narrow the interval.`),
  },
  "unsampled-redundancy-loss": {
    description:
      "The run is too short for the overlapping failures that are likeliest to break a redundant group.",
    message: (services: readonly string[], { group, cause, length, needed }: RedundancyLossFigures): string =>
      `${formatAbridgedNameList(services, NAMES_MAX, " and ")}: This run may have missed the loss of ${group} ` +
      `through ${length} failures at once, starting with "${cause}", so the interval is widened. Use ` +
      `--replications ${BigInt(needed)} or more.`,
  },
};

/** Describes the most harmful sequence of `length` overlapping failures that a run has hardly sampled. */
export interface PlacementFigures {
  readonly needed: number;
  /** The rule that prevents the placement, and the group of instances that needs it. */
  readonly rule?: string;
  readonly instances?: string;
}

export interface RedundancyLossFigures {
  /** The quorum, service, datastore, host or domain that the failures take down. */
  readonly group: string;
  /** The cause of the first failure. */
  readonly cause: string;
  readonly length: number;
  /** The number of replications that sample the sequence ten times on average. */
  readonly needed: number;
}

export interface UnforceableFailureFigures {
  /** The names of the failures that importance sampling cannot force, joined into one phrase. */
  readonly causes: string;
  /** The number of replications that it takes for these failures to occur ten times on average. */
  readonly needed: number;
}

/** Describes the most harmful rare failure whose outages did not occur in a plain Monte Carlo run. */
export interface UnseenFailureFigures {
  readonly cause: string;
  /**
   * Which outages from this cause did not occur in the run. With "long outages", the cause did produce short
   * ones, such as leader elections.
   */
  readonly unseen: "all outages" | "long outages";
  /** The number of causes other than `cause` that contribute a large share of `downtime_per_year_s`. */
  readonly other_causes: number;
  /** The mean time between the unseen outages from `cause`, in seconds. */
  readonly interval_s: number;
  /** An upper bound on the downtime from all unseen failures. */
  readonly downtime_per_year_s: number;
  /** The number of replications that it takes for the unseen outages to occur ten times on average. */
  readonly needed: number;
  /** Whether the user has asked for plain Monte Carlo, or the pilot has chosen it. */
  readonly method: "requested" | "chosen";
  /**
   * Set only in a sweep. It is "selected" if the sweep uses `--select`, and otherwise "all". With `--select`,
   * the selection procedure decides how many replications each design gets, instead of `--replications`.
   */
  readonly designs?: "all" | "selected";
}

const NAMES_MAX = 3;

function unseenFailureText(services: readonly string[], figures: UnseenFailureFigures): string {
  const {
    cause,
    unseen,
    other_causes: others,
    interval_s,
    downtime_per_year_s,
    needed,
    method,
    designs,
  } = figures;
  const subject = designs === undefined ? "The run" : "The sample";
  const outage = unseen === "long outages" ? "long outage" : "outage";
  const culprit = others === 0 ? "It" : `With ${formatCountWithNoun(others, "other cause")}, it`;
  const replications = `--replications ${BigInt(needed)} or more${designs === "selected" ? " without --select" : ""}`;
  return (
    `${formatAbridgedNameList(services, NAMES_MAX, " and ")}: ${subject} saw no ${outage} from "${cause}", which is expected ` +
    `about once in ${formatRoughValue(interval_s / YEAR, UNITLESS_SCALE)} y. ${culprit} could add up to ${formatRoughValue(downtime_per_year_s, DURATION_UNIT_SCALE)} a year, so the ` +
    `interval is widened. ${method === "requested" ? "Omit --method plain, or use" : "Use"} ${replications}.`
  );
}

/**
 * Returns a sentence that names imprecise `services` and the precision reached. `cause` says why they are
 * imprecise: the run stopped at its limit, or they have no SLO.
 */
export function imprecisionText(
  services: readonly string[],
  { reached, unseen = 0, figure }: ImprecisionFigures,
  cause: "limit" | "no SLO",
): string {
  const isOne = services.length === 1;
  const names = formatAbridgedNameList(services, NAMES_MAX, " and ");
  const subject = cause === "limit" ? `The run stopped at its limit, so ${names}` : `${names} (no SLO)`;
  const details = [
    ...(reached === undefined
      ? []
      : [`${isOne ? "" : "up to "}${formatPrecision(reached)}${figure ? ` in ${figure}` : ""}`]),
    ...(unseen === 0
      ? []
      : reached === undefined && unseen === services.length
        ? ["no outage occurred, so the replications needed are unknown"]
        : [isOne ? "one run had no outage" : `${formatCount(unseen)} had no outage`]),
  ];
  return `${subject} ${isOne ? "is" : "are"} imprecise${details.length > 0 ? ": " : ""}${details.join(", and ")}.`;
}

/** Formats a relative precision as a percentage, such as `±4.6 %` for 0.046. */
export function formatPrecision(precision: number): string {
  if (precision > 10) return "±1000 % or more";
  return `±${Number((100 * precision).toPrecision(2))} %`;
}

/** Rounds a count up to two significant digits. */
export function roundUpToTwoSignificantDigits(count: number): number {
  const unit = 10 ** Math.max(0, BigInt(Math.ceil(count)).toString().length - 2);
  return unit * Math.ceil(count / unit);
}
