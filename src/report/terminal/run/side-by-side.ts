/** The results of several scenarios as one table for a person. */
import { type CostPerNine, costsPerNine } from "../../../experiment/compare/cost-per-nine.ts";
import { DOWNTIME_COST, PAID } from "../../../experiment/metrics/cost.ts";
import { toldMetrics, type ValueFor } from "../../../experiment/metrics/metric.ts";
import { PLATFORM_METRICS } from "../../../experiment/metrics/platform.ts";
import { SERVICE_METRICS } from "../../../experiment/metrics/service/index.ts";
import { verdictOnAll } from "../../../experiment/metrics/service/thresholds.ts";
import type { Result, ServiceResult } from "../../../experiment/result/result.ts";
import type { RunOutcome } from "../../../experiment/run/run.ts";
import {
  formatAvailability,
  formatCount,
  formatExactPercent,
  formatMoney,
  formatMoneyInterval,
  formatPart,
} from "../../../format/format.ts";
import { formatSpan } from "../../../format/span.ts";
import type { Appearance } from "../appearance.ts";
import { type Cell, matrix, type Quantity, type Section } from "../matrix.ts";
import { wrap } from "../wrap.ts";
import { formatTotals } from "./run.ts";

/** An interval of a share that is wider than this says nothing. */
const NOTHING_KNOWN = 0.9;

/** A run and where it went, as the person named it. */
export interface FinishedRun extends RunOutcome {
  readonly folder: string;
}

/** `notRun` are the names of scenarios that an interruption left undone; `kind` is what they are called. */
export function sideBySide(
  runs: readonly FinishedRun[],
  notRun: readonly string[],
  kind: "scenario" | "variant",
  look: Appearance,
): string {
  const results = runs.map(({ result }) => result);
  const names = results.map(({ run }) => run.scenario.name);
  const sections = [...serviceSections(results), ...platformSection(results), ...costSections(results)];
  const parts = [
    heading(results, kind, look),
    matrix(sections, names, look),
    notes(results, kind, look),
    warnings(results, notRun, look),
    closing(runs, look),
  ];
  return `${parts.filter((part) => part !== "").join("\n\n")}\n`;
}

function heading(results: readonly Result[], kind: string, { colors }: Appearance): string {
  const { seed, confidence } = results[0].run;
  const scenarios = results.length === 1 ? `1 ${kind}` : `${results.length} ${kind}s side by side`;
  const rest = `seed ${seed}; intervals at ${formatExactPercent(confidence)} confidence`;
  return `${colors.bold(scenarios)}\n${colors.dim(rest)}`;
}

/** One section for each service that any scenario has, in the order in which they first come. */
function serviceSections(results: readonly Result[]): Section[] {
  return serviceNames(results).map((title) => {
    const found = results.map(({ services }) => services.find(({ name }) => name === title));
    const quantity = (label: string, cellOf: (service: ServiceResult) => Cell | undefined): Quantity => ({
      label,
      cells: found.map((service) => service && cellOf(service)),
    });
    const quantities = [
      quantity("objective", objectiveCell),
      ...toldMetrics(SERVICE_METRICS, "beside").map(({ name, label, labelOf, tell, unit }) =>
        quantity(label, (service) => {
          const value = service.metrics[name];
          // What goes by another name for this one is not to be compared.
          const isNamedSo = labelOf === undefined || labelOf(service) === label;
          return value !== undefined && isNamedSo ? tell(value, unit) : undefined;
        }),
      ),
      quantity(
        "infrastructure alone",
        ({ metrics: { availability_infrastructure: alone } }) => alone && formatAvailability(alone),
      ),
      quantity("root cause of most", ({ shares }) => largestShare(shares.downtime_share)),
      quantity("mostly waiting for", ({ shares }) => largestShare(shares.downtime_share_phase)),
    ];
    return { title, quantities: quantities.filter(hasCells) };
  });
}

/** Of services alike there are others that stand for all and for most of them. */
function serviceNames(results: readonly Result[]): string[] {
  const names = results.flatMap(({ services, sets }) =>
    services.filter((service) => !sets.some((set) => set.services.includes(service))).map(({ name }) => name),
  );
  return [...new Set(names)];
}

/** What most of the downtime is booked to, and how much of it. */
function largestShare([largest]: readonly ValueFor[]): Cell | undefined {
  if (largest === undefined) return undefined;
  const { of, value } = largest;
  if (value.upper - value.lower > NOTHING_KNOWN) return { estimate: of, interval: "hardly known" };
  const { estimate, interval } = formatPart(value);
  return { estimate: of, interval: interval === "" ? estimate : interval };
}

function objectiveCell({ thresholds }: ServiceResult): Cell | undefined {
  const verdict = verdictOnAll(thresholds);
  if (verdict === undefined) return undefined;
  const verdicts = {
    met: { estimate: "met", tone: "good" },
    missed: { estimate: "not met", tone: "bad" },
    undecided: { estimate: "undecided", tone: "open" },
  } as const;
  return { ...verdicts[verdict], interval: thresholds.map(({ words }) => words).join("; ") };
}

function hasCells({ cells }: Quantity): boolean {
  return cells.some((cell) => cell !== undefined);
}

/** What happened nowhere is left out. */
function platformSection(results: readonly Result[]): Section[] {
  const quantities = toldMetrics(PLATFORM_METRICS, "beside").flatMap(
    ({ name, label, tell, unit }): Quantity[] => {
      const values = results.map(({ platform }) => platform[name]);
      if (!values.some((value) => value !== undefined && value.estimate > 0)) return [];
      // A bound on what was never seen says little beside what was.
      const cells = values.map((value) =>
        value?.estimate === 0 ? { estimate: "none seen", interval: "" } : value && tell(value, unit),
      );
      return [{ label, cells }];
    },
  );
  return quantities.length === 0 ? [] : [{ title: "the platform in a year", quantities }];
}

function costSections(results: readonly Result[]): Section[] {
  const first = results.find(({ run }) => run.cost !== undefined)?.run.cost;
  if (first === undefined) return [];
  const { currency, period_s } = first;
  const paid: Quantity = {
    label: PAID.cost_period.label,
    cells: results.map(({ run: { cost } }) =>
      cost === undefined || cost.items.length === 0 ? undefined : formatTotals(cost),
    ),
  };
  const { label, tell } = DOWNTIME_COST.cost_downtime_period;
  const downtime: Quantity = {
    label,
    cells: results.map(({ cost }) => cost.cost_downtime_period && tell(cost.cost_downtime_period, currency)),
  };
  const nines = costsPerNine(results).map(
    ({ service, results: perNine }): Quantity => ({
      label: service,
      cells: perNine.map((result) => result && perNineCell(result, currency)),
    }),
  );
  return [
    { title: `cost over ${formatSpan(period_s)}`, quantities: [paid, downtime].filter(hasCells) },
    { title: "cost per nine gained", quantities: nines },
  ].filter(({ quantities }) => quantities.length > 0);
}

function perNineCell(result: CostPerNine, currency: string): Cell {
  switch (result.kind) {
    case "cheapest":
      return { estimate: "cheapest", interval: "" };
    case "no difference":
      return { estimate: "no difference shown", interval: "" };
    case "fewer":
      return { estimate: "fewer nines", interval: "" };
    case "more": {
      const { value } = result;
      if (value.upper === 0) return { estimate: "more nines", interval: "at the same cost" };
      if (!Number.isNaN(value.estimate)) return formatMoneyInterval(value, currency);
      return { estimate: `below ${formatMoney(value.upper, currency)}`, interval: "" };
    }
  }
}

function notes(
  results: readonly Result[],
  kind: "scenario" | "variant",
  { colors, width }: Appearance,
): string {
  const isPriced = results.filter(({ run }) => (run.cost?.items.length ?? 0) > 0).length > 1;
  const texts = [
    kind === "scenario"
      ? "Each interval is that of one scenario. Which is better, and how sure that is: quorate compare."
      : "Each interval is that of one variant; how sure their differences are is said above.",
    ...(isPriced
      ? ["A nine gained is counted against the cheapest scenario, without what is optional."]
      : []),
  ];
  return texts
    .flatMap((text) => wrap(text, width))
    .map(colors.dim)
    .join("\n");
}

function warnings(
  results: readonly Result[],
  notRun: readonly string[],
  { colors, width }: Appearance,
): string {
  const interrupted = results.flatMap(({ run: { interrupted, scenario, replications } }) => {
    const { finished, asked } = replications;
    const done = `${formatCount(finished)} of ${formatCount(asked)} replications finished`;
    return interrupted ? [`${scenario.name}: interrupted, ${done}`] : [];
  });
  const texts = [
    ...interrupted,
    ...notRun.map((name) => `${name}: interrupted before it began`),
    ...groupedWarnings(results),
  ];
  return texts
    .flatMap((text) =>
      wrap(text, width - 2).map((line, i) => `${i === 0 ? colors.yellow("!") : " "} ${line}`),
    )
    .join("\n");
}

/** Each claim once, with the scenarios and services it is about; the figures are in the run folders. */
function groupedWarnings(results: readonly Result[]): string[] {
  const subjects = new Map<string, Map<string, string[]>>();
  for (const { run } of results) {
    const { name } = run.scenario;
    for (const warning of run.warnings) {
      const [, service, claim] = /^(.*?): (.*?)(?: \(.*\))?$/.exec(warning) ?? [];
      const scenarios = subjects.get(claim) ?? new Map<string, string[]>();
      subjects.set(claim, scenarios);
      scenarios.set(name, [...(scenarios.get(name) ?? []), service]);
    }
  }
  return [...subjects].map(([claim, scenarios]) => {
    const named = [...scenarios].map(([scenario, services]) => `${scenario} (${services.join(", ")})`);
    return `${claim}: ${named.join("; ")}`;
  });
}

/** How much was simulated and where the tables are, scenario by scenario. */
function closing(runs: readonly FinishedRun[], { colors, width }: Appearance): string {
  const texts = runs.map(({ result: { run }, folder }) => {
    const { finished } = run.replications;
    const replications = finished === 1 ? "1 replication" : `${formatCount(finished)} replications`;
    return `${run.scenario.name}: ${replications} of ${formatSpan(run.horizon_s - run.warm_up_s)} in ${folder}`;
  });
  return texts
    .flatMap((text) => wrap(text, width))
    .map(colors.dim)
    .join("\n");
}
