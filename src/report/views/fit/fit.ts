/**
 * The output of `quorate fit`: for each fitted quantity, a conclusion, the ranked distributions, the
 * estimates and a plot.
 */
import { FIT_SIGNIFICANCE, type FitAnalysis, type TestedFit } from "../../../analysis/fit/analysis.ts";
import { failureModeYamlLines } from "../../../analysis/fit/fragment.ts";
import type { FitInput } from "../../../analysis/fit/observed.ts";
import { quoteForTerminal } from "../../../scenario/logs/problems.ts";
import { lifetimeCount, longestLifetime } from "../../../statistics/fit/lifetimes.ts";
import type { Interval } from "../../../statistics/interval.ts";
import { survivalCurve } from "../../../statistics/survival.ts";
import { formatCount, formatCountWithNoun, formatExactPercent } from "../../../text/format/format.ts";
import {
  DURATION_UNIT_SCALE,
  formatRoughInterval,
  formatRoughValue,
  UNITLESS_SCALE,
  type UnitScale,
} from "../../../text/format/rough.ts";
import { parseNumberWithUnit, YEAR } from "../../../text/units.ts";
import {
  type Blocks,
  type Cell,
  code,
  type Document,
  numericColumn,
  quietLine,
  section,
  table,
  text,
  warningToneLine,
} from "../../document/document.ts";
import { PLOT_SYMBOLS, survivalPlot } from "./plot.ts";
import { distributionNameOf, fitPValueText, fitVerdictText } from "./verdict.ts";

export interface FitViewOptions {
  readonly file: string;
  readonly confidence: number;
  readonly seed: string;
  /** The file that the scenario snippet was written to, if any. */
  readonly fragment: string | undefined;
  /** The width of the terminal, which determines the width of the plots. */
  readonly width: number;
}

const COLUMN_ROLES: Readonly<Record<string, string>> = { column: "duration", part: "component" };

/** The plot's indentation, in characters. */
const PLOT_INDENT = 4;

/** An estimate or bound of at least this many seconds is treated as unbounded. */
const UNBOUNDED_FROM = 10_000 * YEAR;

export function fitView(
  reading: FitInput,
  analyses: readonly FitAnalysis[],
  options: FitViewOptions,
): Document {
  const { summary, columns, notes } = reading;
  const named = columns.map(({ role, name }) => `${COLUMN_ROLES[role] ?? role} ${quoteForTerminal(name)}`);
  const detected = columns.some(({ isGuessed }) => isGuessed) ? " (detected by name)" : "";
  return {
    title: `${options.file}: ${summary}`,
    blocks: [
      text(
        named.length > 0 && quietLine(`Columns${detected}: ${named.join(", ")}.`),
        ...notes.map(warningToneLine),
      ),
      analyses.map((analysis) => quantitySection(analysis, options)),
      options.fragment === undefined
        ? [
            text("Paste these lines into a failure mode in your scenario:"),
            code(failureModeYamlLines(analyses).join("\n")),
          ]
        : text(`Wrote the scenario snippet to ${options.fragment}.`),
    ],
  };
}

function quantitySection(analysis: FitAnalysis, { confidence, seed, width }: FitViewOptions): Blocks {
  const { observed, notes, fits, verdict } = analysis;
  const { title, ended, censored, words } = observed;
  const counts = `${formatCountWithNoun(ended.length, ...words.ended)}, ${formatCount(censored.length)} right-censored (${words.censored})`;
  return section(
    { title: `${title}: ${counts}` },
    text(fitVerdictText(analysis), ...notes.map(warningToneLine)),
    "take" in verdict && [
      ranking(analysis, seed),
      estimates(fits, confidence),
      plot(analysis, verdict.take, width - PLOT_INDENT),
    ],
  );
}

function ranking({ fits, observed }: FitAnalysis, seed: string): Blocks {
  const unit = parseNumberWithUnit(`1${observed.unit}`, "duration");
  // Adding `shift` to a log-likelihood converts it from densities per second to densities per time unit of
  // the data.
  const shift = observed.ended.length * Math.log("value" in unit ? unit.value : 1);
  return [
    table("Distributions ranked by AIC", fits, [
      ["distribution", distributionNameOf],
      [numericColumn("AIC"), ({ aic }) => oneDecimal(aic - 2 * shift)],
      [numericColumn("Akaike weight"), ({ weight }) => weightText(weight)],
      [numericColumn("log likelihood"), ({ logLikelihood }) => oneDecimal(logLikelihood + shift)],
      ["fit test", ({ goodness: { p } }) => (Number.isNaN(p) ? "-" : p > FIT_SIGNIFICANCE ? "pass" : "fail")],
      [numericColumn("p-value"), fitPValueText],
      [numericColumn("A²"), ({ goodness }) => goodness.statistic.toPrecision(3)],
      [numericColumn("KS distance"), ({ goodness }) => goodness.distance.toFixed(3)],
    ]),
    text(
      quietLine(
        `A lower AIC is better; likelihoods use times in ${observed.unit}. The fit test uses the Anderson-Darling statistic (A²) and ${formatCount(fits[0].goodness.simulations)} bootstrap samples (seed ${seed}). KS stands for Kolmogorov-Smirnov.`,
      ),
    ),
  ];
}

function estimates(fits: readonly TestedFit[], confidence: number): Blocks {
  const rows = fits.flatMap((fit) => {
    const row = (parameter: string, interval: Interval, scale: UnitScale): readonly [string, Cell] => [
      `${distributionNameOf(fit)} ${parameter}`,
      estimateCell(interval, scale),
    ];
    const [spread, location] = fit.family.name === "lognormal" ? ["sigma", "median"] : ["shape", "scale"];
    const parameters = fit.spread
      ? [row(spread, fit.spread, UNITLESS_SCALE), row(location, fit.location, DURATION_UNIT_SCALE)]
      : [];
    return [...parameters, row("mean", fit.mean, DURATION_UNIT_SCALE)];
  });
  return table("Parameter estimates", rows, [
    ["parameter", ([name]) => name],
    [numericColumn(`maximum likelihood estimate (${formatExactPercent(confidence)} CI)`), ([, cell]) => cell],
  ]);
}

function estimateCell(interval: Interval, scale: UnitScale): Cell {
  const { estimate, lower, upper } = interval;
  if (upper < UNBOUNDED_FROM) return formatRoughInterval(interval, scale);
  return {
    estimate: estimate < UNBOUNDED_FROM ? formatRoughValue(estimate, scale) : "over 10,000 y",
    interval: lower < UNBOUNDED_FROM ? `${formatRoughValue(lower, scale)} or more` : "",
  };
}

function plot({ data, observed }: FitAnalysis, fit: TestedFit, width: number): Blocks {
  if (data === undefined) return undefined;
  const durations = new Float64Array(lifetimeCount(data));
  durations.set(data.ended);
  durations.set(data.censored, data.ended.length);
  const curve = survivalCurve(
    durations,
    new Uint8Array(lifetimeCount(data)).fill(1, 0, data.ended.length),
    0.95,
  );
  const fitted = (time: number): number =>
    Math.exp(fit.family.logSurvival(Float64Array.of(Math.log(time)), fit.point)[0]);
  const lines = survivalPlot(curve, fitted, longestLifetime(data), width);
  const [, seen, model, both] = PLOT_SYMBOLS;
  const legend = `${seen} observed (Kaplan-Meier), ${model} ${distributionNameOf(fit)}, ${both} both`;
  return lines.length > 0 && [text(`Fraction ${observed.words.censored}: ${legend}`), code(lines.join("\n"))];
}

function weightText(weight: number): string {
  if (weight < 0.001) return "< 0.1 %";
  return `${weight >= 0.9995 ? "> 99.9" : (100 * weight).toFixed(1)} %`;
}

function oneDecimal(value: number): string {
  return value.toLocaleString("en-US", { minimumFractionDigits: 1, maximumFractionDigits: 1 });
}
