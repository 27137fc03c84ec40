/** Breaks down the downtime of a run by root cause and by the recovery phase in which it was spent. */
import type { FamilyValue } from "../../../metrics/definitions/metric.ts";
import { overallVerdict } from "../../../metrics/definitions/service/thresholds.ts";
import type { Result, ServiceResult } from "../../../metrics/estimates/result.ts";
import type { Risk } from "../../../metrics/estimates/risks.ts";
import { isManagementPlaneName } from "../../../scenario/schema/management.ts";
import { scaleInterval } from "../../../statistics/interval.ts";
import { causeName } from "../../../text/format/cause-name.ts";
import { formatShareOfTotal, pluralize } from "../../../text/format/format.ts";
import { nameList } from "../../../text/format/name-list.ts";
import { money, PERCENT, rough, roughEstimate, type Scale, TIME } from "../../../text/format/rough.ts";
import { YEAR } from "../../../text/units.ts";
import { drawShares } from "../../charts/index.ts";
import {
  type Blocks,
  type Figure,
  figure,
  groupedTable,
  numeric,
  quiet,
  type Section,
  section,
  type TableBlock,
  table,
  text,
} from "../../document/document.ts";
import { asksForDigits, briefTime, needsDigits } from "../floor.ts";
import { leadingServices, withCi } from "../services.ts";
import { MINOR_SHARE, withMinorFolded } from "./minor-causes.ts";

/** The most services and bars per service in the chart, and the smallest share that gets a bar. */
const CHART = { services: 3, bars: 4, leastShare: MINOR_SHARE };
const RISKS_IN_REPORT = 20;

export function downtimeSection(result: Result, most: number, prefix = ""): Section | undefined {
  const services = leadingServices(result, most).filter(({ shares }) => shares.downtime_share.length > 0);
  if (services.length === 0) return undefined;
  const byCause = { id: `${prefix}by-cause-chart`, by: "root cause", metric: "downtime_share" } as const;
  const byPhase = {
    id: `${prefix}by-wait-chart`,
    by: "recovery phase",
    metric: "downtime_share_phase",
  } as const;
  return section(
    { id: `${prefix}downtime`, title: "Downtime by root cause", label: "Root causes" },
    sharesFigure(result, services, { ...byCause, isFolded: most < Infinity }),
    section(
      { title: "Frequency and duration of each root cause", fold: "screen" },
      most < Infinity && majorRisks(result),
    ),
    section(
      { title: "Downtime by recovery phase", fold: "screen" },
      text("The phase is what a service was waiting for while it was down, such as detection or repair."),
      sharesFigure(result, services, byPhase),
    ),
  );
}

/** Lists the root causes that are not minor for some service, and counts the others. */
function majorRisks(result: Result): Blocks {
  const shares = result.services.flatMap(({ shares }) => shares.downtime_share);
  const major = new Set(shares.filter(({ value }) => value.estimate >= MINOR_SHARE).map(({ of }) => of));
  const risks = result.risks.filter(({ cause }) => major.has(cause));
  const rest = result.risks.length - risks.length;
  return [
    risksTable({ ...result, risks }, RISKS_IN_REPORT),
    text(rest > 0 && quiet(`risks.arrow has ${pluralize(rest, "more cause")}, below 1 % for every service.`)),
  ];
}

interface Breakdown {
  readonly id: string;
  readonly by: string;
  readonly isFolded?: boolean;
  readonly metric: keyof ServiceResult["shares"];
}

function sharesFigure({ run }: Result, services: readonly ServiceResult[], breakdown: Breakdown): Figure {
  const { id, by, metric, isFolded } = breakdown;
  const groups = services.map(({ name, shares, metrics, thresholds }) => ({
    title: name,
    rows: (isFolded ? withMinorFolded(shares[metric]) : shares[metric]).map(({ of, value }: FamilyValue) => ({
      label: causeName(of),
      share: { ...value, upper: Math.min(1, value.upper) },
      downtime: briefTime(
        scaleInterval(value, metrics.downtime_per_year.estimate),
        asksForDigits(run) || needsDigits({ thresholds }),
      ),
    })),
  }));
  const bars = groups.slice(0, CHART.services).flatMap(({ title: group, rows }) =>
    rows
      .filter(({ share }) => share.estimate >= CHART.leastShare)
      .slice(0, CHART.bars)
      .map(({ label, share, downtime }) => ({
        ...share,
        label,
        group,
        value: share.estimate > 0.99 ? formatShareOfTotal(share).estimate : roughEstimate(share, PERCENT),
        detail: `${downtime.estimate} per year`,
      })),
  );
  const title = `Largest shares of each service's downtime, by ${by}`;
  const description = bars.map(({ group, label, value }) => `${group}, ${label}: ${value}.`).join(" ");
  return figure(
    title,
    () => drawShares({ id, title, description, rows: bars, axis: withCi("share of downtime", run) }),
    groupedTable(`Downtime by ${by}`, groups, [
      [by, ({ label }) => label],
      [
        numeric(withCi("share of downtime", run)),
        ({ share }) => ({ ...formatShareOfTotal(share), bar: share.estimate }),
      ],
      [numeric("downtime per year"), ({ downtime }) => downtime],
    ]),
  );
}

/**
 * Lists at most `most` root causes, ordered by cost, or by downtime if downtime has no price. The first to be
 * omitted are those that affect only a management plane without an SLO or a price.
 */
export function risksTable({ risks, run, services: all }: Result, most: number): TableBlock | undefined {
  const planes = all.flatMap(({ name, thresholds }) =>
    isManagementPlaneName(name) && overallVerdict(thresholds) === undefined ? [name] : [],
  );
  const isMinor = ({ services, cost_per_year: cost }: Risk): number =>
    Number(!(cost > 0) && services.split("|").every((service) => planes.includes(service)));
  const kept = new Set(risks.toSorted((a, b) => isMinor(a) - isMinor(b)).slice(0, most));
  const shown = risks.filter((risk) => kept.has(risk));
  const isPriced = shown.every(({ cost_per_year: cost }) => cost > 0);
  return table("Root causes, the most costly first", shown, [
    [shown.length < risks.length ? "top root causes" : "root cause", ({ cause }) => causeName(cause)],
    ["takes down", ({ services }) => affected(services.split("|"))],
    [numeric("once every"), recurrence],
    [numeric("mean duration"), ({ duration_s }) => rough(duration_s, TIME)],
    [
      { ...numeric("downtime/year"), isOptional: isPriced },
      ({ downtime_s_per_year: estimate, downtime_lower: lower, downtime_upper: upper }) =>
        briefTime({ estimate, lower, upper }, all.some(needsDigits)),
    ],
    [
      numeric("downtime cost/year"),
      ({ cost_per_year: estimate, cost_lower: lower, cost_upper: upper }) =>
        estimate > 0 && roughEstimate({ estimate, lower, upper }, money(run.cost?.currency ?? "")),
    ],
  ]);
}

const IN_YEARS: Scale = (seconds) => [seconds / YEAR, " y"];

/** Formats the mean time between the outages that a root cause produces. */
function recurrence({ per_year: rate, per_year_lower: lower, per_year_upper: upper }: Risk): string {
  if (rate < 1e-6) return "> 1,000,000 y";
  const mean = YEAR / rate;
  const halfWidth = mean * Math.max(0.1, (upper - lower) / 2 / rate);
  return roughEstimate(
    { estimate: mean, lower: mean - halfWidth, upper: mean + halfWidth },
    rate > 1.05 ? TIME : IN_YEARS,
  );
}

/** A list of services that is longer than this many characters is cut to its first name. */
const NAMES_LENGTH_MAX = 32;

function affected(services: readonly string[]): string {
  const names = nameList(services, Infinity);
  const isShort = names.length <= NAMES_LENGTH_MAX || services.length === 1;
  return isShort ? names : `${services[0]} + ${services.length - 1} more`;
}
