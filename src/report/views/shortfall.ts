/** Reports which services did not reach the target precision, and how many more replications they need. */
import type { RunManifest } from "../../metrics/estimates/manifest.ts";
import type { Result } from "../../metrics/estimates/result.ts";
import { DEFAULT_PRECISION_GOAL, formatPrecision } from "../../runner/precision.ts";
import { sum } from "../../statistics/sum.ts";
import { formatCount, formatProgressTime } from "../../text/format/format.ts";
import { quoteForShell } from "../../text/shell-word.ts";
import type { WarningCode } from "../../warnings/catalog.ts";
import type { Warning } from "../../warnings/warning.ts";
import { imprecisionText, roundUpToTwoSignificantDigits } from "../../warnings/wording/precision-catalog.ts";
import { type TextLine, warningToneLine } from "../document/document.ts";

/** The results folder to pass to `quorate resume` to continue one or more runs. */
export interface ResumeTarget {
  readonly folder: string;
  /** True if the runs are independent. Otherwise they all have the same number of replications. */
  readonly isBatch?: boolean;
}

/**
 * The services of one or more runs that missed the target precision, and the additional work needed to reach
 * it.
 */
export interface PrecisionShortfall {
  readonly services: readonly string[];
  readonly precision: number;
  /**
   * The precision that the least precise service reached: the half-width of its confidence interval divided
   * by the estimate. Undefined if none of the services had an outage.
   */
  readonly reached?: number;
  /**
   * A description of the estimate that `reached` refers to. Undefined if that estimate is the total downtime.
   */
  readonly figure?: string;
  /** The number of services that had no outage, for which the required replications cannot be estimated. */
  readonly unseen: number;
  /** The total number of replications that the most demanding service needs, if that is known. */
  readonly replications?: number;
  /** The number of additional replications needed, divided by the number already finished. */
  readonly effort?: number;
  /**
   * The expected wall time of the additional replications, in seconds, if this command measured its
   * simulation speed.
   */
  readonly seconds?: number;
  readonly command?: string;
}

const WITHOUT_SLO: WarningCode = "imprecise-without-slo";
/**
 * The codes of the warnings that are raised when a run hits its limit before it reaches the target precision.
 * These warnings concern only the services that determine the number of replications.
 */
export const AT_LIMIT: readonly WarningCode[] = ["precision-not-reached", "default-limit-reached"];
const ANY: readonly WarningCode[] = [...AT_LIMIT, WITHOUT_SLO];

/** The largest value of `--replications`. */
const REPLICATIONS_MAX = 999_999_999;
/**
 * The smallest share of a run's replications that the current command must have simulated for its simulation
 * speed to count as measured.
 */
const SIMULATED_SHARE_MIN = 0.1;

/** Returns whether a warning reports that a service missed the target precision. */
export function isPrecisionWarning({ code }: Warning): boolean {
  return ANY.includes(code);
}

/**
 * A service without an SLO or a price gets 15 % of the usual effort, which turns ±5 % into ±13 %. A margin up
 * to this is therefore as planned.
 */
const PLANNED_PRECISION_WITHOUT_SLO = 0.13;

/** Returns whether a warning only reports the precision that a default run plans for a minor service. */
export function isPlannedImprecision({ code, figures }: Warning): boolean {
  return code === WITHOUT_SLO && !figures.unseen && Number(figures.reached) <= PLANNED_PRECISION_WITHOUT_SLO;
}

/** Returns whether a run reached its limit before its target precision. */
export function stoppedBeforeTargetPrecision({ diagnostics }: RunManifest): boolean {
  return diagnostics.some(({ code }) => AT_LIMIT.includes(code));
}

/** Summarizes the warnings of `runs` that have one of `codes`. Returns undefined if there are none. */
export function precisionShortfallOf(
  runs: readonly Result[],
  target: ResumeTarget | undefined,
  codes: readonly WarningCode[] = ANY,
): PrecisionShortfall | undefined {
  const byRun = runs.map(({ run }) => run.diagnostics.filter(({ code }) => codes.includes(code)));
  const found = byRun.flat().sort(byImprecision);
  if (found.length === 0) return undefined;
  const services = new Set(found.flatMap(({ parts }) => parts));
  const summary = {
    services: [...services],
    precision: Math.min(...new Set(found.map(({ figures }) => Number(figures.precision)))),
    reached: largest(found, "reached"),
    figure: found[0].figures.figure?.toString(),
    unseen: Math.min(services.size, Math.max(...byRun.map(unseenIn))),
  };
  const needed = largest(found, "needed");
  if (needed === undefined) return summary;
  const replications = roundUpToTwoSignificantDigits(needed);
  const added = runs.map(({ run }, i) => {
    const size = target?.isBatch
      ? roundUpToTwoSignificantDigits(largest(byRun[i], "needed") ?? 0)
      : replications;
    return Math.max(0, size - run.replications.finished);
  });
  const seconds = sum(runs.map(({ run }, i) => (added[i] > 0 ? added[i] * secondsPerReplication(run) : 0)));
  const options = resumeOptions(runs, { ...summary, replications }, codes, target?.isBatch ?? false);
  return {
    ...summary,
    replications,
    effort: sum(added) / sum(runs.map(({ run }) => run.replications.finished)),
    seconds: Number.isFinite(seconds) ? seconds : undefined,
    command:
      target === undefined || replications > REPLICATIONS_MAX
        ? undefined
        : `quorate resume ${quoteForShell(target.folder)} ${options}`,
  };
}

/**
 * Returns the precision warnings of `runs`, each followed by the command that continues the runs. A report
 * must not depend on timing, so unless `isTimed` is set, the time needed is given as a multiple of the
 * simulation time so far.
 */
export function precisionShortfallLines(
  runs: readonly Result[],
  target: ResumeTarget | undefined,
  isTimed: boolean,
): TextLine[] {
  // A batch gets one command for all its scenarios, because `resume` cannot extend them separately.
  const groups = target?.isBatch ? [ANY] : [AT_LIMIT, [WITHOUT_SLO]];
  return groups.flatMap((codes) => {
    const shortfall = precisionShortfallOf(runs, target, codes);
    if (shortfall === undefined) return [];
    const isAtLimit = codes.length > 1 && runs.some(({ run }) => stoppedBeforeTargetPrecision(run));
    const { services, command } = shortfall;
    const finding = imprecisionText(services, shortfall, isAtLimit ? "limit" : "no SLO");
    const warning = warningToneLine(`${finding}${remedyText(shortfall, isTimed)}`);
    if (command === undefined) return [warning];
    return [warning, { text: `${isTimed ? "To continue" : "In the results folder, run"}: ${command}` }];
  });
}

function remedyText(
  { precision, replications, effort = 0, seconds }: PrecisionShortfall,
  isTimed: boolean,
): string {
  const goal = formatPrecision(precision);
  if (replications === undefined) return "";
  if (replications > REPLICATIONS_MAX) return ` ${goal} needs more replications than a run can have.`;
  const time =
    isTimed && seconds !== undefined
      ? `${formatProgressTime(Math.max(1, Number(seconds.toPrecision(2))))} more`
      : `${Number((1 + effort).toPrecision(2)).toLocaleString("en-US")} times the simulation time`;
  return ` ${goal} needs about ${formatCount(replications)} replications (${time}).`;
}

/**
 * Returns the `resume` options that reach the target precision. `--precision` adjusts the number of
 * replications during the run, but it targets the total downtime of every service and stops at a maximum
 * number of replications. If either limitation matters, the options use `--replications` instead. A batch
 * always gets `--precision`, because its scenarios need different numbers of replications.
 */
function resumeOptions(
  runs: readonly Result[],
  { precision, replications, unseen }: PrecisionShortfall & { readonly replications: number },
  codes: readonly WarningCode[],
  isBatch: boolean,
): string {
  const coversOthers = runs.some(
    ({ run: { method, diagnostics } }) =>
      diagnostics.some(
        ({ code, figures }) =>
          ANY.includes(code) &&
          (codes.includes(code)
            ? figures.measure === "slo"
            : Number(figures.needed ?? Infinity) > replications),
      ) ||
      (method.kind === "precision" && method.services.some((service) => service.precision !== precision)),
  );
  const maximum = Math.min(2 * replications, REPLICATIONS_MAX);
  const isLimited = unseen > 0 || maximum > DEFAULT_PRECISION_GOAL.maximum;
  if (!isBatch && (coversOthers || isLimited)) return `--replications ${replications}`;
  const percent = Number((100 * precision).toPrecision(12));
  return `--precision ${percent}%${isLimited ? ` --max-replications ${maximum}` : ""}`;
}

/** Returns the wall time that the command needed for one replication, or NaN if it did not measure that. */
function secondsPerReplication({ timing, replications: { finished } }: RunManifest): number {
  const { wall_s, pilot_s, simulated_replications: simulated = 0 } = timing;
  return simulated >= SIMULATED_SHARE_MIN * finished ? (wall_s - pilot_s) / simulated : Number.NaN;
}

function unseenIn(warnings: readonly Warning[]): number {
  const count = ({ code, figures }: Warning): number =>
    Number(figures.unseen ?? (code === "precision-not-reached" && figures.reached === undefined));
  return sum(warnings.map(count));
}

function byImprecision(a: Warning, b: Warning): number {
  return Number(b.figures.reached ?? 0) - Number(a.figures.reached ?? 0);
}

function largest(warnings: readonly Warning[], figure: string): number | undefined {
  const values = warnings.map(({ figures }) => Number(figures[figure])).filter(Number.isFinite);
  return values.length === 0 ? undefined : values.reduce((most, value) => Math.max(most, value));
}
