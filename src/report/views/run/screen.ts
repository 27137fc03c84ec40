/** The first screen of a run with random failures. It leaves out the least important until it fits. */

import { isMissedByGuess } from "../../../metrics/estimates/guessed-downtime.ts";
import type { Result, ServiceResult } from "../../../metrics/estimates/result.ts";
import { hasReversibleVerdict } from "../../../metrics/estimates/verdict-doubts.ts";
import { sumBy } from "../../../statistics/sum.ts";
import { formatCountWithNoun } from "../../../text/format/format.ts";
import { formatChanceOrBound } from "../../../text/format/rough.ts";
import {
  type Blocks,
  type Document,
  numericColumn,
  type TextLine,
  table,
  text,
  warningToneLine,
  withNote,
} from "../../document/document.ts";
import { firstFitting, fitsInLines, hasNoWrappedCell } from "../fitting.ts";
import { withExactCellsIfRequested } from "../floor.ts";
import { inferredCallsWarningLine } from "../import-gaps.ts";
import { omittedCausesLine } from "../omissions.ts";
import {
  briefDowntimeCell,
  degradedCell,
  metricsOnlyFlagNote,
  omittedServicesLine,
  SERVICES_ON_SCREEN,
  serviceNameCell,
  servicesInDisplayOrder,
  withConfidenceLevel,
  yearlyCostCell,
  yearlyCostText,
} from "../services.ts";
import {
  AT_ASSUMED_RATES_SUFFIX,
  briefVerdictCell,
  missedByGuessText,
  plainVerdictLine,
  sloHeadline,
} from "../verdict.ts";
import { warningCountOf } from "../warnings.ts";
import { availabilityOrFloorCell, downtimeOrFloorCell } from "./negligible.ts";
import { assumedValuesSentence } from "./plausible-range.ts";
import { type RootCauseColumns, rootCausesTable } from "./root-causes.ts";
import { type ScreenWarning, screenWarningsOf, soleDecidedSlo } from "./screen-warnings.ts";
import { causesOfFleetTable, totalSentence } from "./totals.ts";
import { intervalCoverageNote, uncertainParameterLines } from "./uncertainty.ts";

/** The lines of the screen. One more follows it, with the path of the report. */
const LINES_MAX = 31;

interface ScreenLimits {
  readonly services: number;
  readonly causes: number;
  readonly warnings: number;
}

/** The first of these that fits is used. */
const LIMITS: readonly ScreenLimits[] = [
  { services: SERVICES_ON_SCREEN, causes: 3, warnings: 3 },
  { services: SERVICES_ON_SCREEN, causes: 3, warnings: 2 },
  { services: SERVICES_ON_SCREEN, causes: 3, warnings: 1 },
  { services: SERVICES_ON_SCREEN, causes: 2, warnings: 1 },
  { services: 3, causes: 2, warnings: 1 },
  { services: 2, causes: 2, warnings: 1 },
  { services: 2, causes: 1, warnings: 1 },
];

interface ServiceColumns {
  /** The figure that has its confidence interval. */
  readonly interval: "availability" | "downtime";
  readonly hasBothFigures: boolean;
  /** Whether to show degraded time and data loss. */
  readonly hasOtherHarm: boolean;
  readonly hasTarget: boolean;
}

/** The first of these in which no cell wraps is used. */
const SERVICE_COLUMNS: readonly ServiceColumns[] = [
  { interval: "availability", hasBothFigures: true, hasOtherHarm: true, hasTarget: true },
  { interval: "downtime", hasBothFigures: true, hasOtherHarm: true, hasTarget: true },
  { interval: "downtime", hasBothFigures: false, hasOtherHarm: true, hasTarget: true },
  { interval: "downtime", hasBothFigures: false, hasOtherHarm: false, hasTarget: true },
  { interval: "downtime", hasBothFigures: false, hasOtherHarm: false, hasTarget: false },
];

const CAUSE_COLUMNS: readonly RootCauseColumns[] = [
  { hasDowntime: true, hasOthers: true },
  { hasDowntime: false, hasOthers: true },
  { hasDowntime: true, hasOthers: false },
  { hasDowntime: false, hasOthers: false },
];

/** The lines that the command adds. */
export interface ScreenFrame {
  readonly title: string;
  readonly overrides: TextLine | undefined;
  readonly closing: readonly TextLine[];
}

export function runScreen(result: Result, frame: ScreenFrame): Document {
  return firstFitting(
    LIMITS,
    (limits) => screenWith(result, frame, limits),
    (screen) => fitsInLines(screen, LINES_MAX),
  );
}

function screenWith(
  result: Result,
  { title, overrides, closing }: ScreenFrame,
  limits: ScreenLimits,
): Document {
  const services = servicesInDisplayOrder(result, limits.services);
  const [first] = services;
  const unwrapped = <Columns>(choices: readonly Columns[], build: (columns: Columns) => Blocks): Blocks =>
    firstFitting(choices, (columns) => withExactCellsIfRequested(build(columns), [result]), hasNoWrappedCell);
  const isPriced = result.risks.some(({ cost_per_year: cost }) => cost > 0);
  // Without prices, the downtime matters more than the other services that a cause takes down.
  const causeColumns = CAUSE_COLUMNS.filter(
    ({ hasDowntime, hasOthers }) => isPriced || hasDowntime || !hasOthers,
  );
  const blocks = [
    text(verdictSentence(result), totalSentence(result)),
    unwrapped(SERVICE_COLUMNS, (columns) => servicesTable(result, services, columns)),
    causesOfFleetTable(result, limits.causes) ??
      unwrapped(causeColumns, (columns) => rootCausesTable(result, services, limits.causes, columns)),
    text(
      omittedCausesLine([result], first?.name),
      inferredCallsWarningLine(result.run.diagnostics, first?.name),
      uncertainParameterLines(result, services)[0],
      assumedValuesSentence(result),
      first && intervalCoverageNote(result, services),
      metricsOnlyFlagNote(result),
      overrides,
      ...warningLines(result, screenWarningsOf(result, services), limits.warnings),
      ...closing,
    ),
  ];
  return { title, blocks };
}

/** States the verdict on all SLOs, and the yearly cost of outages. */
export function verdictSentence(result: Result): string {
  const cost = yearlyCostText(result);
  const costClause = cost && `outages cost ${cost} a year`;
  const { services } = result;
  if (services.length > 0 && services.every(({ thresholds }) => thresholds.length === 0))
    return costClause ? `No SLO is set, and ${costClause}.` : "No SLO is set, so there is no verdict.";
  const sole = soleDecidedSlo(result);
  if (sole === undefined)
    return `${sloHeadline(services)}${costClause ? `; ${costClause}` : ""}.${missedByGuessText(services)}`;
  const claim = plainVerdictLine(sole.service, sole.slo).text;
  if (isMissedByGuess(sole.service, sole.slo)) return claim + missedByGuessText([sole.service]);
  return hasReversibleVerdict(sole.service) ? `${claim.slice(0, -1)}${AT_ASSUMED_RATES_SUFFIX}.` : claim;
}

function servicesTable(result: Result, services: readonly ServiceResult[], columns: ServiceColumns): Blocks {
  const { interval, hasBothFigures, hasOtherHarm, hasTarget } = columns;
  const heading = (title: string, figure: ServiceColumns["interval"]) =>
    numericColumn(figure === interval ? withConfidenceLevel(title, result.run) : title);
  const rows = table("Availability of each service", services, [
    ["service", (service) => serviceNameCell(result, service)],
    [
      heading("availability", "availability"),
      (service) => hasBothFigures && availabilityOrFloorCell(service, interval === "availability"),
    ],
    [
      heading("downtime/year", "downtime"),
      (service) =>
        downtimeOrFloorCell(service, interval === "downtime" ? undefined : briefDowntimeCell(service)),
    ],
    [numericColumn("degraded per year"), (service) => hasOtherHarm && degradedCell(service)?.estimate],
    [
      numericColumn("data loss chance/year"),
      ({ metrics: { chance_of_data_loss: chance } }) => hasOtherHarm && chance && formatChanceOrBound(chance),
    ],
    ["SLO", (service) => briefVerdictCell(service, hasTarget)],
    [numericColumn("cost/year"), ({ costOfDowntime }) => yearlyCostCell(result, costOfDowntime)],
  ]);
  return withNote(
    rows,
    omittedServicesLine(result.services.length - services.length, "listed by --full") ?? false,
  );
}

/** Keeps the pinned warnings, and others up to `most` in all. The last says how many are left out. */
function warningLines(result: Result, warnings: readonly ScreenWarning[], most: number): TextLine[] {
  const kept = warnings.filter(({ isPinned }, i) => isPinned || i < most);
  const hidden = warningCountOf([result]) - sumBy(kept, ({ covers }) => covers);
  const rest = ` ${`(${formatCountWithNoun(hidden, "more warning")}: --full)`.replaceAll(" ", "\u00a0")}`;
  return kept.map(({ text }, i) => warningToneLine(i === kept.length - 1 && hidden > 0 ? text + rest : text));
}
