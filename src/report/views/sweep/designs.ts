/** Tables and charts of the designs of a sweep. */

import type { Standing } from "../../../analysis/sweep/selector.ts";
import { undecidedLabel } from "../../../metrics/estimates/verdict-reason.ts";
import { SWEEP_FILE } from "../../../storage/run-folder.ts";
import { formatRareChance } from "../../../text/format/chance.ts";
import {
  formatCount,
  formatDuration,
  formatDurationInterval,
  formatExactPercent,
  formatMoney,
  pluralize,
} from "../../../text/format/format.ts";
import { joined } from "../../../text/format/joined.ts";
import { inBrackets } from "../../../text/format/rough.ts";
import { YEAR } from "../../../text/units.ts";
import { drawIntervals, type IntervalRow } from "../../charts/index.ts";
import {
  type Blocks,
  type Cell,
  type ColumnOf,
  type Figure,
  figure,
  type Line,
  numeric,
  quiet,
  section,
  type TableBlock,
  table,
  text,
} from "../../document/document.ts";
import type { DesignResult, DesignService, SweepData } from "../../read/sweep.ts";
import { flooredAvailability, yearlyTime } from "../floor.ts";
import { shortDuration } from "../run/recovery.ts";
import { withCi } from "../services.ts";
import { CHART_VERDICTS, VERDICTS } from "../verdict.ts";
import { costsDiffer, keepsDigits, ranked, type SweepAnswer } from "./answer.ts";
import { parameterNames } from "./names.ts";
import { hasOtherSlos, sloTables } from "./slos.ts";

/** How many services a sweep report shows, and how many table rows for each. */
export interface SweepLimits {
  readonly services: number;
  readonly rows: number;
}

const CHART_ROWS_MAX = 10;

/** A chart is logarithmic if the largest downtime is more than this many times the error budget. */
const LINEAR_RATIO_MAX = 10;

const STANDINGS: Readonly<Record<Standing, Cell | string>> = {
  meets: VERDICTS.met,
  misses: { ...VERDICTS.missed, estimate: `SLO ${VERDICTS.missed.estimate}` },
  undecided: { ...VERDICTS.undecided, interval: "too few replications" },
  dropped: "more expensive",
  standing: "candidate",
  eliminated: "eliminated",
  alike: "identical to another",
  overloaded: "too small",
};

/**
 * Returns a table of designs for each service. A long table keeps only the best, worst and chosen designs.
 */
export function designSections(data: SweepData, answer: SweepAnswer, limits: SweepLimits): Blocks {
  const { designs, run } = data;
  if (designs.length === 0) return [];
  const worst = Math.floor(limits.rows / 4);
  const best = limits.rows - worst;
  const sections = run.services.slice(0, limits.services).map((name, service) => {
    const isShown = (design: DesignResult, rank: number): boolean =>
      rank < best || rank >= designs.length - worst || design === answer.design;
    const shown = designs.length > limits.rows ? ranked(designs, service).filter(isShown) : designs;
    const hasOthers = designs.some(({ services }) => hasOtherSlos(services[service].slos));
    const slo = hasOthers ? undefined : commonSlo(designs, service);
    return section(
      {
        title:
          slo === undefined ? name : `${name}: SLO ${formatExactPercent(slo)}, ${budgetText(slo)} per year`,
      },
      designTable(data, shown, service),
      recoveryTable(data, shown, service),
      sloTables(data, shown, service),
      shown.length < designs.length &&
        text(
          quiet(
            `The table shows the ${best} designs with the lowest downtime and the ${worst} with the highest. All ${formatCount(designs.length)} are in ${SWEEP_FILE}.`,
          ),
        ),
    );
  });
  const overloaded = run.selection === undefined ? 0 : (run.overloaded?.length ?? 0);
  const skipped = run.design.points - designs.length - overloaded;
  const reason = run.interrupted ? "before the interruption" : "(no cheaper than the chosen design)";
  return [
    sections,
    text(
      skipped > 0 && quiet(`Not simulated ${reason}: ${pluralize(skipped, "design")}.`),
      moreServices(data, limits.services, SWEEP_FILE),
    ),
  ];
}

/** Returns a note that the services beyond the first `shown` are listed in `file`. */
export function moreServices({ run }: SweepData, shown: number, file: string): Line | false {
  const rest = run.services.length - shown;
  return rest > 0 && quiet(`See ${file} for ${pluralize(rest, "more service")}.`);
}

/** Returns a table of the first `limit` services of one design. */
export function serviceTable(data: SweepData, design: DesignResult, limit: number): TableBlock | undefined {
  return table(
    `Design ${design.number}`,
    design.services.slice(0, limit),
    [
      ["service", ({ name }) => name],
      [numeric("SLO"), sloText],
      ["SLO verdict", (service) => verdictCell(data, design, service)],
      [numeric(withCi("availability", data.run)), (service) => availabilityCell(data, service)],
      [numeric(withCi("downtime per year", data.run)), (service) => downtimeCell(data, service)],
      [
        numeric(withCi("degraded per year", data.run)),
        ({ degraded }) => degraded && formatDurationInterval(degraded),
      ],
      [
        numeric("error budget per year"),
        ({ target }) => target !== undefined && formatDuration(budgetOf(target)),
      ],
    ],
    { hasTitle: true },
  );
}

/** Charts the downtime of a service for the designs that rank closest to the chosen design. */
export function downtimeFigure(data: SweepData, answer: SweepAnswer, service: number): Figure {
  const isByCost = answer.goal === "cheapest" && answer.design !== undefined && costsDiffer(data.designs);
  const sorted = ranked(data.designs, isByCost ? "cost" : service);
  const centered = (answer.design === undefined ? 0 : sorted.indexOf(answer.design)) - CHART_ROWS_MAX / 2;
  const first = Math.max(0, Math.min(centered, sorted.length - CHART_ROWS_MAX));
  const shown = sorted.slice(first, first + CHART_ROWS_MAX);
  const order = `${isByCost ? "cheapest" : "lowest"} first`;
  const range = `ranks ${first + 1} to ${first + shown.length} of ${formatCount(sorted.length)}`;
  const title = `${withCi(`Downtime of ${data.run.services[service]} per year`, data.run)} by design, ${order}${shown.length < sorted.length ? `: ${range}` : ""}`;
  return figure(
    title,
    () => drawDesigns(data, shown, answer.design, service, title),
    designTable(data, shown, service),
  );
}

function designTable(
  data: SweepData,
  designs: readonly DesignResult[],
  service: number,
): TableBlock | undefined {
  const hasCosts = costsDiffer(data.designs);
  const hasOneSlo = new Set(data.designs.map(({ services }) => sloText(services[service]))).size === 1;
  const isAnyDegraded = designs.some(({ services }) => services[service].degraded !== undefined);
  return table(`Results of ${data.run.services[service]} by design`, designs, [
    ["design", ({ number }) => String(number)],
    ...parameterNames(data).map(
      (name, i): ColumnOf<DesignResult> => [name, ({ values }) => values[i] ?? "unchanged"],
    ),
    [{ ...numeric("cost"), startsPart: true }, (design) => hasCosts && costCell(data, design)],
    ["selection", (design) => selectionCell(data, design)],
    [
      numeric("SLO"),
      (design) =>
        !hasOneSlo && !hasOtherSlos(design.services[service].slos) && sloText(design.services[service]),
    ],
    ["SLO verdict", (design) => verdictCell(data, design, design.services[service])],
    [numeric(withCi("downtime per year", data.run)), ({ services }) => downtimeCell(data, services[service])],
    [
      numeric(withCi("degraded per year", data.run)),
      ({
        services: {
          [service]: { degraded },
        },
      }) => isAnyDegraded && (degraded ? formatDurationInterval(degraded) : "none seen"),
    ],
    [
      { ...numeric("availability"), isOptional: true },
      ({ services }) => availabilityCell(data, services[service]).estimate,
    ],
    [
      { ...numeric("replications"), isOptional: true },
      ({ replications }) =>
        (data.run.selection !== undefined || data.run.interrupted) && formatCount(replications),
    ],
  ]);
}

function recoveryTable(
  data: SweepData,
  designs: readonly DesignResult[],
  service: number,
): TableBlock | false | undefined {
  const rows = designs.map((design) => ({ design, ...design.services[service] }));
  type Row = (typeof rows)[number];
  return (
    rows.some(({ lossChance, recoveryTime }) => lossChance ?? recoveryTime) &&
    table(`Recovery time and data loss of ${data.run.services[service]} by design`, rows, [
      ["design", ({ design }) => String(design.number)],
      ...parameterNames(data).map(
        (title, i): ColumnOf<Row> => [
          { title, isOptional: true },
          ({ design }) => design.values[i] ?? "unchanged",
        ],
      ),
      [numeric("p95 recovery time"), ({ recoveryTime }) => shortDuration(recoveryTime)],
      [
        numeric(withCi("chance in a year", data.run), "data loss"),
        ({ lossChance }) => lossChance && formatRareChance(lossChance),
      ],
      [numeric("mean", "data loss"), ({ meanLoss }) => shortDuration(meanLoss)],
    ])
  );
}

/**
 * Formats a design's SLO verdict. Returns undefined in a cheapest-design search, which has its own SLO test.
 */
function verdictCell({ run }: SweepData, design: DesignResult, { verdict }: DesignService): Cell | undefined {
  if (verdict === undefined || run.selection?.goal === "cheapest") return undefined;
  if (verdict !== "undecided") return VERDICTS[verdict];
  return { ...VERDICTS.undecided, interval: undecidedLabel(design.replications) };
}

function selectionCell(
  { run: { selection } }: SweepData,
  { number }: DesignResult,
): Cell | string | undefined {
  if (selection === undefined) return undefined;
  if (number !== selection.selected) return STANDINGS[selection.points[number]?.standing];
  return selection.decided ? { estimate: "selected", interval: "", tone: "good" } : "best so far";
}

function downtimeCell(data: SweepData, service: DesignService): Cell {
  return yearlyTime(service.downtime, keepsDigits(data, service));
}

function availabilityCell(data: SweepData, service: DesignService): Cell {
  return flooredAvailability(service.availability, keepsDigits(data, service));
}

function costCell({ currency }: SweepData, { cost }: DesignResult): string | undefined {
  return cost === undefined ? undefined : formatMoney(cost, currency);
}

/** Charts the downtime of each design, or its availability if the range needs a logarithmic axis. */
function drawDesigns(
  data: SweepData,
  designs: readonly DesignResult[],
  best: DesignResult | undefined,
  service: number,
  title: string,
): string | undefined {
  const results = designs.map(({ services }) => services[service]);
  const budgets = results.flatMap(({ target }) => (target === undefined ? [] : budgetOf(target)));
  const largest = Math.max(...results.map(({ downtime }) => downtime.estimate));
  const isLog = budgets.some((budget) => budget > 0 && largest > LINEAR_RATIO_MAX * budget);
  const group = `Values of ${joined(parameterNames(data))}`;
  const rows = designs.map((design, i): IntervalRow => {
    const { target, verdict, availability, downtime } = results[i];
    const status = selectionCell(data, design) ?? verdictCell(data, design, results[i]);
    const details = [
      costsDiffer(data.designs) && costCell(data, design),
      typeof status === "object" ? status.estimate : status,
    ];
    return {
      ...(isLog ? availability : downtime),
      group,
      label: `Design ${design.number}${design === best ? " (best)" : ""}: ${design.values.map((value) => value ?? "unchanged").join(", ")}`,
      value: downtimeCell(data, results[i]).estimate,
      detail: details.filter(Boolean).join(", ") || undefined,
      verdict: verdict && CHART_VERDICTS[verdict],
      reference: isLog || target === undefined ? target : budgetOf(target),
    };
  });
  const slo = commonSlo(designs, service);
  return drawIntervals({
    id: `downtime-${service}`,
    title,
    description: designs
      .map(({ number }, i) => `Design ${number}: ${inBrackets(downtimeCell(data, results[i]))}.`)
      .join(" "),
    rows,
    scale: isLog ? "availability" : "duration",
    axis: isLog ? "availability (log scale; higher is better)" : "expected downtime per year",
    reference: slo === undefined ? "error budget" : budgetText(slo),
  });
}

function sloText({ slos, target }: DesignService): string | undefined {
  if (slos.length > 0) return slos.map(({ words }) => words).join("; ");
  return target === undefined ? undefined : formatExactPercent(target);
}

/** The SLO of a service, if all designs have the same one. */
function commonSlo(designs: readonly DesignResult[], service: number): number | undefined {
  const [first, ...others] = new Set(designs.map(({ services }) => services[service].target));
  return others.length === 0 ? first : undefined;
}

/** Returns the error budget of the availability target `slo`, in seconds per year. */
function budgetOf(slo: number): number {
  return (1 - slo) * YEAR;
}

function budgetText(slo: number): string {
  return `error budget ${formatDuration(budgetOf(slo))}`;
}
