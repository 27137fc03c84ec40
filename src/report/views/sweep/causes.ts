/** The chart of each design's outage cost, or else its downtime, by root cause. */

import { REPLICATIONS_TO_DECIDE_MIN } from "../../../metrics/definitions/service/objective.ts";
import { sumBy } from "../../../statistics/sum.ts";
import { causeDisplayName } from "../../../text/format/cause-name.ts";
import { formatWholePercent } from "../../../text/format/format.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { formatRoughValue, moneyScale } from "../../../text/format/rough.ts";
import { drawStackedBars } from "../../charts/index.ts";
import { durationTicks, formatDurationTick } from "../../charts/ticks.ts";
import { type Figure, figure, numericColumn, type TableColumn, table } from "../../document/document.ts";
import type { DesignResult, DesignServiceResult, SweepReportData } from "../../read/sweep.ts";
import { perPeriod } from "../period.ts";
import { commonUnit } from "./costs.ts";
import { downtimeCell } from "./designs.ts";
import { designLabel } from "./names.ts";

const CAUSES_MAX = 5;

type Amounts = readonly { readonly cause: string; readonly amount: number }[];

/** What the bars measure. */
interface Measure {
  readonly name: string;
  readonly title: string;
  readonly axis: Pick<Parameters<typeof drawStackedBars>[0], "axis" | "ticks" | "format">;
  readonly causesOf: (design: DesignResult) => Amounts;
  readonly totalText: (design: DesignResult) => string;
}

function downtimeMeasure(data: SweepReportData, service: number): Measure {
  return {
    name: "downtime",
    title: `Downtime of ${data.run.services[service]} ${perPeriod(data)}, by root cause`,
    axis: { axis: `downtime ${perPeriod(data)}`, ticks: durationTicks, format: formatDurationTick },
    causesOf: ({ services }) =>
      services[service].causes.map(({ cause, downtime }) => ({ cause, amount: downtime })),
    totalText: ({ services }) => downtimeCell(data, services[service]).estimate,
  };
}

function costMeasure(data: SweepReportData): Measure {
  const { title, scale } = commonUnit(data);
  const causesOf = ({ services }: DesignResult): Amounts =>
    services.flatMap(({ causes, outageCost, downtime: all }) =>
      outageCost?.estimate
        ? causes.map(({ cause, downtime }) => ({
            cause,
            amount: (outageCost.estimate * downtime) / all.estimate,
          }))
        : [],
    );
  return {
    name: "outage cost",
    title: "Cost of the outages of all services, by root cause",
    axis: { axis: title, format: (value) => formatRoughValue(value, scale, 4) },
    causesOf,
    totalText: (design) => formatRoughValue(totalOf(causesOf(design)), moneyScale(data.currency), 3),
  };
}

function totalOf(amounts: Amounts): number {
  return sumBy(amounts, ({ amount }) => amount);
}

function mainCauseOf({ causes }: DesignServiceResult): string | undefined {
  return causes.at(0)?.cause;
}

/** Names the main cause of a design's downtime, unless its sample is tiny or has missed a failure. */
export function mainCauseText({ run }: SweepReportData, design: DesignResult, service: number): string {
  const hasMissed = run.diagnostics?.some(
    ({ code, designs }) => code === "unseen-failure" && designs?.includes(design.number),
  );
  return hasMissed || (!run.drill && design.replications < REPLICATIONS_TO_DECIDE_MIN)
    ? ""
    : causeDisplayName(mainCauseOf(design.services[service]) ?? "");
}

export function causesFigure(
  data: SweepReportData,
  designs: readonly DesignResult[],
  service: number,
): Figure | undefined {
  const isPriced = designs.every(({ services }) => services.some(({ outageCost }) => outageCost));
  const { name, title, axis, causesOf, totalText } = isPriced
    ? costMeasure(data)
    : downtimeMeasure(data, service);
  const causes = groupByKey(designs.flatMap(causesOf), ({ cause }) => cause)
    .sort(([, a], [, b]) => totalOf(b) - totalOf(a))
    .map(([cause]) => cause);
  if (causes.length === 0) return undefined;
  const named = new Set(
    designs.flatMap(({ services }) => (isPriced ? services : [services[service]]).map(mainCauseOf)),
  );
  // A cause that the text names as a main cause gets a segment before any other.
  const chosen = causes.toSorted((a, b) => Number(named.has(b)) - Number(named.has(a)));
  const count = Math.max(CAUSES_MAX, causes.filter((cause) => named.has(cause)).length);
  const shown = causes.filter((cause) => chosen.indexOf(cause) < count);
  const parts = [...shown.map(causeDisplayName), ...(shown.length < causes.length ? ["other causes"] : [])];
  const partOf = (cause: string): number => (shown.includes(cause) ? shown.indexOf(cause) : shown.length);
  const rows = designs.map((design) => ({
    group: data.titles?.size ? (data.titles.get(design.values[0]) ?? design.values[0]) : undefined,
    label: designLabel(data, design),
    value: totalText(design),
    amounts: parts.map((_, i) => totalOf(causesOf(design).filter(({ cause }) => partOf(cause) === i))),
  }));
  const names = { id: `causes-${service}`, title, description: "The table below the chart has its figures." };
  return figure(
    title,
    () =>
      drawStackedBars({
        ...names,
        ...axis,
        parts,
        rows,
      }),
    table(title, rows, [
      ["design", ({ label }) => label],
      [numericColumn(name), ({ value }) => value],
      ...parts.map(
        (part, i): TableColumn<(typeof rows)[number]> => [
          numericColumn(part),
          ({ amounts }) =>
            amounts[i] > 0 && formatWholePercent(amounts[i] / sumBy(amounts, (amount) => amount)),
        ],
      ),
    ]),
  );
}
