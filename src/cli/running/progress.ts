/**
 * Shows progress on stderr. A terminal gets one line that is redrawn in place and erased at the end, with the
 * provisional result below it. Other streams get an occasional plain line.
 */

import {
  CLEAR_BELOW,
  CLEAR_LINE,
  canRepaint,
  colorsOf,
  cursorUp,
  terminalWidthOf,
} from "../../report/terminal/appearance.ts";
import { flooredAvailability } from "../../report/views/floor.ts";
import type { Progress } from "../../runner/pool/progress.ts";
import { formatCount, formatCountWithNoun, formatProgressTime } from "../../text/format/format.ts";
import { joinEstimateAndInterval } from "../../text/format/rough.ts";
import { escapeUnsafeCharacters } from "../../text/visible.ts";

/** The minimum time between two redraws of the progress line, in milliseconds. */
const REPAINT_MS = 100;
/**
 * The minimum time between two updates of the running estimate, in milliseconds. The estimate is costly to
 * compute.
 */
const POLL_MS = 1000;
/**
 * The interval between progress lines without a terminal, in milliseconds. A line is printed sooner if, since
 * the last line, the fraction `LINE_SHARE` of the work has been done and `LINE_SHARE_AFTER_MS` milliseconds
 * have passed.
 */
const LINE_AFTER_MS = 10_000;
const LINE_SHARE = 0.1;
const LINE_SHARE_AFTER_MS = 2000;

/**
 * The limits on the width of the progress bar, in columns. The bar takes the space that the text leaves, and
 * is omitted if that is less than the minimum.
 */
const BAR_MIN = 5;
const BAR_MAX = 20;
/** The space between the progress bar and the text. */
const GAP = "  ";

const PROVISIONAL_LINES = 8;

/** The threshold, in seconds, above which a task's expected duration is announced on a line of its own. */
const ANNOUNCED_SECONDS_MIN = 60;

interface TimedProgress extends Progress {
  /** The estimated seconds until the whole command ends. */
  readonly left?: number;
}

interface ProgressStream {
  write(text: string): unknown;
  readonly isTTY: boolean;
  readonly columns: number;
}

/** A callback that receives progress updates. `label` identifies the current task if there are several. */
export type ShowProgress = (progress: Progress, label?: string) => void;

/** Runs `work` and shows its progress on stderr, unless `isQuiet` is set. */
export async function withProgress<T>(
  isQuiet: boolean | undefined,
  work: (show: ShowProgress) => Promise<T>,
): Promise<T> {
  if (isQuiet) return work(() => {});
  const printer = new ProgressPrinter(process.stderr);
  try {
    return await work((progress, label) => printer.update(progress, label));
  } finally {
    printer.clear();
  }
}

/**
 * Prints progress to a stream: as a line that is redrawn in place on a terminal, and as occasional plain
 * lines elsewhere.
 */
export class ProgressPrinter {
  readonly #out: ProgressStream;
  readonly #isPainting: boolean;
  readonly #now: () => number;
  #label = "";
  #last = Number.NEGATIVE_INFINITY;
  #lastDone = 0;
  #lastPoll = Number.NEGATIVE_INFINITY;
  #current: RunningEstimate | undefined;
  #isLineVisible = false;
  #provisional: readonly string[] = [];
  /**
   * The time and the completed fraction when the whole command's progress was first estimated. The remaining
   * time is extrapolated from this point.
   */
  #origin: { readonly time: number; readonly share: number } | undefined;
  #left: number | undefined;
  #hasForecast = false;
  /** The completed fraction of the whole command, once it is known. */
  #share: number | undefined;

  /** Creates a printer for the stream `out`. `now` returns the current time in milliseconds. */
  constructor(out: ProgressStream, now: () => number = () => performance.now()) {
    this.#out = out;
    this.#now = now;
    this.#isPainting = canRepaint(out);
    if (!this.#isPainting) this.#last = now();
  }

  /**
   * Prints `progress` if an update is due. `label` precedes the text, and a new label marks the start of a
   * new task.
   */
  update(progress: Progress, label = ""): void {
    const { expected } = progress;
    if (expected !== undefined) {
      if (expected <= ANNOUNCED_SECONDS_MIN) return;
      this.clear();
      this.#out.write(
        `${label}${formatCount(progress.of)} replications will take about ${formatProgressTime(expected)}.\n`,
      );
      return;
    }
    const now = this.#now();
    if (label !== this.#label) {
      this.#label = label;
      this.#current = undefined;
      this.#lastPoll = Number.NEGATIVE_INFINITY;
    }
    if (progress.done < this.#lastDone) this.#lastDone = 0;
    const isFirstForecast = !this.#hasForecast && (progress.secondsLeft ?? 0) > ANNOUNCED_SECONDS_MIN;
    if (!isFirstForecast && !this.#isDue(progress, now)) return;
    this.#last = now;
    this.#lastDone = progress.done;
    this.#pollEstimate(progress, now);
    this.#hasForecast ||= progress.secondsLeft !== undefined;
    if (this.#isPainting) this.#paint({ ...progress, left: this.#left });
    else this.#out.write(`${plainLine({ ...progress, left: this.#left }, this.#label, this.#current)}\n`);
  }

  /** Erases the progress line from the terminal. */
  clear(): void {
    if (this.#isLineVisible) this.#out.write(CLEAR_LINE + (this.#provisional.length > 0 ? CLEAR_BELOW : ""));
    this.#isLineVisible = false;
  }

  #isDue({ done, of }: Progress, now: number): boolean {
    const passed = now - this.#last;
    if (this.#isPainting) return passed >= REPAINT_MS;
    const isStep = done - this.#lastDone >= LINE_SHARE * of && passed >= LINE_SHARE_AFTER_MS;
    return passed >= LINE_AFTER_MS || isStep;
  }

  #pollEstimate({ current, overall, provisional }: Progress, now: number): void {
    if (now - this.#lastPoll < POLL_MS && this.#isPainting) return;
    this.#lastPoll = now;
    const share = overall?.();
    if (share !== undefined) {
      this.#share = Math.min(1, Math.max(share, this.#share ?? 0));
      this.#origin ??= { time: now, share };
      const gained = share - this.#origin.share;
      if (gained > 0) this.#left = (((now - this.#origin.time) / 1000) * (1 - share)) / gained;
    }
    const lines = (this.#isPainting && provisional?.()) || [];
    if (lines.length > 0)
      this.#provisional = [
        "Provisional result, which may still change:",
        ...lines.slice(0, PROVISIONAL_LINES),
      ];
    const found = this.#provisional.length > 0 ? undefined : current?.();
    // An interval that begins at 0 % says nothing yet.
    if (found === undefined || !(found.availability.lower > 0)) return;
    this.#current = {
      service: found.service,
      availability: joinEstimateAndInterval(flooredAvailability(found.availability)),
    };
  }

  #paint(progress: TimedProgress): void {
    const columns = Math.max(0, terminalWidthOf(this.#out) - 1);
    const text = fittingText(progress, this.#label, this.#current, columns);
    const bar = this.#bar(progress, columns - text.length - GAP.length);
    // Print the provisional result below the progress line. Then move the cursor back up to that line, so
    // that a later message can erase both.
    const lines = this.#provisional.map(
      (line) => `\n${escapeUnsafeCharacters(line).replaceAll("\n", " ").slice(0, columns)}`,
    );
    const below = lines.length === 0 ? "" : CLEAR_BELOW + lines.join("") + cursorUp(lines.length);
    this.#out.write(`${CLEAR_LINE}${bar}${text}${below}`);
    this.#isLineVisible = true;
  }

  #bar({ done, of }: Progress, columns: number): string {
    if (columns < BAR_MIN) return "";
    const width = Math.min(columns, BAR_MAX);
    const filled = Math.round(width * (this.#share ?? done / of));
    return `${"━".repeat(filled)}${colorsOf(this.#out).dim("━".repeat(width - filled))}${GAP}`;
  }
}

/** The running estimate of a service's availability, formatted for display. */
interface RunningEstimate {
  readonly service: string;
  readonly availability: string;
}

/** The text that follows the progress count for each kind of work, in a full and a short form. */
const COUNTED = {
  learn: { full: " to tune importance sampling", short: " (tuning)" },
  pilot: { full: " pilot replications", short: " (pilot)" },
  run: { full: " replications", short: "" },
  sets: { full: " failure combinations", short: " combinations" },
};

/**
 * Formats the full progress line: `412 of 1,000 replications, 83/s, 7 s left; api 99.987 % (99.981 … 99.991
 * %)`.
 */
function plainLine(progress: TimedProgress, label: string, current: RunningEstimate | undefined): string {
  const tail = current === undefined ? "" : `; ${current.service} ${current.availability}`;
  return `${label}${workText(progress, COUNTED[progress.phase].full)}${tail}`;
}

/**
 * Returns as much of the progress line as fits in `columns`. It first shortens the name of what is counted,
 * and then drops the label, the service name and the availability, in that order. The rate and the remaining
 * time are kept longest.
 */
function fittingText(
  progress: TimedProgress,
  label: string,
  current: RunningEstimate | undefined,
  columns: number,
): string {
  const full = plainLine(progress, label, current);
  if (full.length + GAP.length + BAR_MAX <= columns) return full;
  const work = workText(progress, COUNTED[progress.phase].short);
  const texts =
    current === undefined
      ? []
      : [
          `${label}${work}; ${current.service} ${current.availability}`,
          `${work}; ${current.service} ${current.availability}`,
          `${work}; ${current.availability}`,
        ];
  const fitting = [...texts, `${label}${work}`].find(({ length }) => length <= columns) ?? work;
  return fitting.length > columns ? `${fitting.slice(0, Math.max(0, columns - 1))}…` : fitting;
}

/** Formats the count, the rate and the remaining time: `412 of 1,000 replications, 83/s, 7 s left`. */
function workText(
  { phase, done, of, elapsed, counted: own, overall, secondsLeft, left: whole }: TimedProgress,
  counted: string,
): string {
  if (own !== undefined) return `${formatCount(done)} of ${formatCount(of)} ${own}`;
  const rate = done / Math.max(elapsed, 1e-3);
  // The pace of a pilot says nothing about the work that follows it, so only a forecast counts there.
  const isPilot = phase === "pilot" || phase === "learn";
  const paced = overall === undefined && done > 0 ? (of - done) / rate : whole;
  const seconds = secondsLeft ?? (isPilot ? undefined : paced);
  const left =
    seconds === undefined ? "" : `, ${isPilot ? "roughly " : ""}${formatProgressTime(seconds)} left`;
  const speed = rate >= 1 ? `${formatCount(rate)}/s` : `${formatCount(rate * 60)}/min`;
  // Each round of tuning decides whether another follows, so its total is not known.
  const count =
    phase === "learn"
      ? formatCountWithNoun(done, "replication")
      : `${formatCount(done)} of ${formatCount(of)}`;
  return `${count}${counted}, ${speed}${left}`;
}
