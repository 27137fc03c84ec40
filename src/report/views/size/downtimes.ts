/** Shows the downtime of each service in each design, and the main cause of each change in downtime. */
import {
  type ComparedDowntime,
  isSignificantDowntimeChange,
  type Sizing,
} from "../../../analysis/size/sizing.ts";
import { causeDisplayName } from "../../../text/format/cause-name.ts";
import { formatCountWithNoun } from "../../../text/format/format.ts";
import { DURATION_UNIT_SCALE, formatRoughValue } from "../../../text/format/rough.ts";
import { type Blocks, groupedTable, numericColumn, quietLine, text } from "../../document/document.ts";
import { flooredYearlyDowntimeText } from "../advise/phrases.ts";

type Figures = Omit<ComparedDowntime, "main_cause">;

const SERVICES_MAX = 3;

export function sizedDowntimeCell({ downtime_s_per_year: downtime }: Figures): string {
  return flooredYearlyDowntimeText(downtime, formatRoughValue(downtime.estimate, DURATION_UNIT_SCALE));
}

function signed(seconds: number): string {
  return `${seconds > 0 ? "+" : "−"}${formatRoughValue(Math.abs(seconds), DURATION_UNIT_SCALE)}`;
}

export function downtimeChangeCell(figures: Figures): string | false {
  const { change_s_per_year: change } = figures;
  return change !== null && (isSignificantDowntimeChange(figures) ? signed(change.estimate) : "similar");
}

function causeText(compared: ComparedDowntime): string | false {
  const { main_cause: main } = compared;
  if (main === null && isSignificantDowntimeChange(compared)) return "no single cause stands out";
  return (
    main !== null &&
    `${causeDisplayName(main.cause)}${main.cluster ? ` in ${main.cluster}` : ""} (${signed(main.change_s_per_year)})`
  );
}

/**
 * Returns a sentence for each platform that names the main reason why an average VM's downtime would change
 * on that platform.
 */
export function averageVmDowntimeReasons({ designs }: Sizing): Blocks {
  return text(
    ...designs.map(
      ({ platform, average_vm: vm }) =>
        vm?.main_cause != null && `On ${platform}, the main cause of the change is ${causeText(vm)}.`,
    ),
  );
}

/**
 * Builds the table of each service's downtime on each platform. Unless `isFull` is set, it lists only the
 * services whose downtime changes most.
 */
export function serviceDowntimeByPlatformTable(
  { today, designs, services }: Sizing,
  isFull: boolean,
): Blocks {
  if (designs[0]?.services === undefined) return undefined;
  const changeIn = (rows: readonly ComparedDowntime[]): number =>
    Math.max(...rows.map((row) => (row.main_cause ? Math.abs(Number(row.change_s_per_year?.estimate)) : 0)));
  const groups = services
    .map((title, i) => ({
      title,
      rows: [today ?? [], designs]
        .flat()
        .flatMap(({ platform, services: own }) => (own ? { platform, ...own[i] } : [])),
    }))
    .sort((a, b) => changeIn(b.rows) - changeIn(a.rows));
  const shown = isFull ? groups : groups.slice(0, SERVICES_MAX);
  return [
    groupedTable("The downtime of each service per year", shown, [
      ["service", ({ platform }) => platform],
      [numericColumn("downtime"), sizedDowntimeCell],
      [numericColumn("change"), downtimeChangeCell],
      ["main cause of the change", causeText],
    ]),
    text(
      shown.length < groups.length &&
        quietLine(`--full shows ${formatCountWithNoun(groups.length - shown.length, "more service")}.`),
    ),
  ];
}
