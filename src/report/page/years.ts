/** How a single year may turn out: the distribution of yearly availability, and what is left of the error budget. */

import { OBJECTIVE } from "../../experiment/metrics/service/objective.ts";
import { YEARS } from "../../experiment/metrics/service/years.ts";
import { formatCount, formatDuration } from "../../format/format.ts";
import { YEAR } from "../../text/units.ts";
import { drawYears } from "../charts/index.ts";
import type { RunData, ShownService } from "../read/run-data.ts";
import type { Html } from "./html.ts";
import { metricCells, metricColumns } from "./metric-cells.ts";
import { figure, folded, type Place, paragraph, section, table } from "./pieces.ts";

/** Downtimes of a year that the table of numbers tells the share of, s. */
const LANDMARKS = [0, 60, 600, 3600, 4 * 3600, 12 * 3600, 86_400];

/** Charts that are open, of services with an objective if there is one; the others are to be opened. */
const CHARTS_OPEN = 2;

export function yearsSection(run: RunData, place: Place): Html | undefined {
  const services = run.shown.filter(({ years }) => years.length > 0);
  const [first] = services;
  if (first === undefined) return undefined;
  const stated = services.filter(({ objective }) => objective !== undefined);
  const open = (stated.length > 0 ? stated : services).slice(0, CHARTS_OPEN);
  const others = services.filter((service) => !open.includes(service));
  return section(
    place,
    "years",
    "How a single year may turn out",
    paragraph(
      `A mean hides that most years are better than it and a few far worse. ${first.hasBranches ? "Put together from failures as they come by chance" : `Of ${formatCount(first.years.length)} simulated years`}:`,
    ),
    table(
      "Downtime of a year",
      [{ title: "service" }, ...metricColumns(YEARS)],
      services.map(({ name, metrics }) => [name, ...metricCells(YEARS, metrics)]),
      { isTitled: true },
    ),
    stated.length > 0 &&
      table(
        "Error budget",
        [{ title: "service" }, ...metricColumns(OBJECTIVE)],
        stated.map(({ name, metrics }) => [name, ...metricCells(OBJECTIVE, metrics)]),
        { isTitled: true },
      ),
    open.map((service) => yearsFigure(service, place)),
    others.length > 0 &&
      folded(
        others.length === 1
          ? `The years of ${others[0].name}`
          : `The years of ${others.length} other services`,
        others.map((service) => yearsFigure(service, place)),
      ),
  );
}

/** Services that are shown of a comparison. */
const COMPARED_MAX = 3;

/** The years of every variant in one chart for each service, those with an objective first. */
export function yearsComparedSection(runs: readonly RunData[], place: Place): Html | undefined {
  const all = runs.flatMap(({ result, shown }) =>
    shown.map((service) => ({ variant: result.run.scenario.name, service })),
  );
  const having = all.filter(({ service }) => service.years.length > 0);
  const byObjective = having.toSorted(
    (a, b) => Number(b.service.objective !== undefined) - Number(a.service.objective !== undefined),
  );
  const names = [...new Set(byObjective.map(({ service }) => service.name))].slice(0, COMPARED_MAX);
  if (names.length === 0) return undefined;
  return section(
    place,
    "years",
    "How a single year may turn out",
    names.map((name, i) => {
      const own = having.filter(({ service }) => service.name === name);
      const title = `${name}: share of years with more downtime`;
      const budgets = own.flatMap(({ service: { objective } }) =>
        objective ? [(1 - objective.availability) * YEAR] : [],
      );
      const isOneBudget = budgets.length === own.length && new Set(budgets).size === 1;
      const budget = isOneBudget ? budgets[0] : undefined;
      const chart = drawYears({
        id: `${place.prefix}years-compared-${i}`,
        title,
        description: own
          .map(({ variant, service }) => `${variant}: ${description(service.years, budget)}`)
          .join(" "),
        variants: own.map(({ variant, service }) => ({ label: variant, downtimes: service.years })),
        ...(budget !== undefined && { budget }),
      });
      const columns = own.map(({ variant, service }) => ({ title: variant, years: service.years }));
      return figure(chart, title, shareTable(name, columns, budget));
    }),
  );
}

function yearsFigure({ name, objective, years, index }: ShownService, { prefix }: Place): Html {
  const title = `${name}: share of years with more downtime`;
  const budget = objective && (1 - objective.availability) * YEAR;
  const chart = drawYears({
    id: `${prefix}years-${index}-chart`,
    title,
    description: description(years, budget),
    variants: [{ label: "", downtimes: years }],
    ...(budget !== undefined && { budget }),
  });
  return figure(chart, title, shareTable(name, [{ title: "share of years", years }], budget));
}

function description(years: Float64Array, budget: number | undefined): string {
  const none = `${percent(1 - shareOver(years, 0))} of the years have no downtime`;
  return budget === undefined
    ? `${none}.`
    : `${none}, ${percent(shareOver(years, budget))} have more than the ${formatDuration(budget)} that the objective allows.`;
}

function shareTable(
  name: string,
  columns: readonly { readonly title: string; readonly years: Float64Array }[],
  budget: number | undefined,
): Html {
  const marks = [...LANDMARKS, ...(budget === undefined ? [] : [budget])].sort((a, b) => a - b);
  return table(
    `Years of ${name} by their downtime`,
    [{ title: "more downtime than" }, ...columns.map(({ title }) => ({ title, isNumber: true }))],
    marks.map((mark) => [
      mark === budget ? `${formatDuration(mark)}, which the objective allows` : formatDuration(mark),
      ...columns.map(({ years }) => percent(shareOver(years, mark))),
    ]),
  );
}

/** Share of values above a limit. */
export function shareOver(values: Float64Array, limit: number): number {
  let over = 0;
  for (const value of values) if (value > limit) over++;
  return over / values.length;
}

function percent(share: number): string {
  return `${Number((100 * share).toPrecision(3))} %`;
}
