/** The output of `quorate calibrate`, and the scenario that it writes. */

import type { Calibration } from "../../analysis/calibrate/calibrate.ts";
import { type FactorRange, factorQuantile } from "../../analysis/calibrate/posterior.ts";
import type { YearlyDowntimePrediction } from "../../analysis/calibrate/prediction.ts";
import { ANNUAL_DOWNTIME_FLOOR } from "../../statistics/nines.ts";
import { downtimeTextOrUnderOneSecond } from "../../text/format/floored.ts";
import { formatCountWithNoun } from "../../text/format/format.ts";
import { formatUtcTime } from "../../text/format/moment.ts";
import {
  DURATION_UNIT_SCALE,
  formatRoughChance,
  formatRoughValue,
  UNITLESS_SCALE,
} from "../../text/format/rough.ts";
import { quoteForShell } from "../../text/shell-word.ts";
import {
  type Document,
  groupedTable,
  numericColumn,
  quietLine,
  table,
  text,
  warningToneLine,
} from "../document/document.ts";

function periodText({ period }: Calibration): string {
  return [period.from, period.until].map((time) => formatUtcTime(time).slice(0, 10)).join(" to ");
}

export function calibrationView(
  scenario: string,
  file: string,
  calibration: Calibration,
  allowedFolders: readonly string[] = [],
): Document {
  const { outages, factors, services, notes, planned, corrections } = calibration;
  const time = (seconds: number | null): string =>
    seconds === null
      ? "unknown"
      : seconds === 0
        ? "none"
        : downtimeTextOrUnderOneSecond(seconds, formatRoughValue(seconds, DURATION_UNIT_SCALE));
  const interval = ({ lower_s, upper_s }: YearlyDowntimePrediction): string =>
    upper_s < ANNUAL_DOWNTIME_FLOOR
      ? time(upper_s)
      : `${lower_s < ANNUAL_DOWNTIME_FLOOR ? 0 : time(lower_s)} to ${time(upper_s)}`;
  const next = "downtime per year";
  const rows = [
    { label: "failure rates", range: factors.rates },
    { label: "repair and response times", range: factors.times },
  ];
  return {
    title: `Calibration of ${scenario}, ${periodText(calibration)}`,
    blocks: [
      text(
        `The log counts ${formatCountWithNoun(outages.observed, planned.expected > 0 ? "unplanned outage" : "outage")}, where the scenario's causes give ${formatRoughValue(outages.expected, UNITLESS_SCALE)} on average.`,
        plannedSentence(calibration),
      ),
      table("Site factors", rows, [
        ["site factor", ({ label }) => label],
        [
          numericColumn("median"),
          ({ range }) => `${formatRoughValue(factorQuantile(range, 0.5), UNITLESS_SCALE)}x`,
        ],
        [
          numericColumn("90 % range"),
          ({ range }) => range.map((bound) => `${formatRoughValue(bound, UNITLESS_SCALE)}x`).join(" to "),
        ],
      ]),
      groupedTable(
        "The log, and next year before and after the calibration",
        services.map(({ name, log, before, after }) => ({
          title: name,
          rows: [
            { when: "log", ...log, year: undefined },
            { when: "before", ...before, year: before },
            { when: "after", ...after, year: after },
          ],
        })),
        [
          ["service", ({ when }) => when],
          [
            numericColumn("per year", "outages"),
            ({ outages_per_year }) => formatRoughValue(outages_per_year, UNITLESS_SCALE),
          ],
          [numericColumn("mean", next), ({ mean_s }) => time(mean_s)],
          [numericColumn("median", next), ({ year }) => year && time(year.median_s)],
          [numericColumn("90 % prediction interval", next), ({ year }) => year && interval(year)],
          [
            numericColumn("chance of an SLO breach"),
            ({ year }) => year && year.breach_chance !== null && formatRoughChance(year.breach_chance),
          ],
        ],
      ),
      text(
        ...notes.map(warningToneLine),
        quietLine(
          `"Before" takes the scenario as written. "After" is the new file, and includes the uncertainty of the factors, which scale all causes alike${outages.timed === 0 ? "; the log says nothing about times" : ""}.${corrections > 0 ? ` A simulation corrected the factors ${corrections > 1 ? "twice" : "once"}.` : ""}`,
        ),
        `Wrote ${file}.`,
        reproducesLog(calibration) &&
          `Next: quorate run ${[file, ...allowedFolders.flatMap((folder) => ["--allow-folder", folder])].map(quoteForShell).join(" ")}`,
      ),
    ],
  };
}

function reproducesLog({ services }: Calibration): boolean {
  return services.every(({ reproduces_log }) => reproduces_log);
}

function plannedSentence({ planned: { in_log, expected, found } }: Calibration): string | undefined {
  if (expected === 0) return undefined;
  const work = `the scenario's ${formatCountWithNoun(expected, "planned outage")}`;
  return in_log
    ? `The log is taken to contain ${work}, and has ${found} of a fitting duration. If it omits them, pass --no-planned.`
    : `The log is taken to omit ${work}, which "before" and "after" include. If it has them, pass --planned.`;
}

/**
 * Returns the YAML of the calibrated scenario, which includes the file `original` and adds the estimated site
 * factors.
 */
export function calibratedScenarioYaml(original: string, calibration: Calibration): string {
  const { factors, outages } = calibration;
  const rangeOf = (range: FactorRange): string =>
    `{unknown: ${range.map((bound) => `${bound}x`).join("..")}}`;
  // Put the warning in the scenario's title, which heads the output of every later run. Otherwise that output
  // would appear to come from a valid calibration.
  const warning = reproducesLog(calibration)
    ? ""
    : "title: Unreliable calibration that does not reproduce the log\n";
  return `# quorate calibrate estimated these 90 % ranges from ${formatCountWithNoun(outages.observed, "outage")}, ${periodText(calibration)}.
include: ${JSON.stringify(original)}
${warning}siteFactors:
  rates: ${rangeOf(factors.rates)}
  times: ${rangeOf(factors.times)}
`;
}
