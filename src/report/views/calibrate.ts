/** The output of `quorate calibrate`, and the scenario that it writes. */

import type { Calibration } from "../../analysis/calibrate/calibrate.ts";
import { type FactorRange, factorAt } from "../../analysis/calibrate/posterior.ts";
import { DOWNTIME_FLOOR } from "../../statistics/nines.ts";
import { pluralize } from "../../text/format/format.ts";
import { formatMoment } from "../../text/format/moment.ts";
import { PLAIN, rough, roughChance, TIME } from "../../text/format/rough.ts";
import { shellWord } from "../../text/shell-word.ts";
import { type Document, groupedTable, numeric, quiet, table, text, warn } from "../document/document.ts";

function periodText({ period }: Calibration): string {
  return [period.from, period.until].map((time) => formatMoment(time).slice(0, 10)).join(" to ");
}

export function calibrationView(scenario: string, file: string, calibration: Calibration): Document {
  const { outages, factors, services, notes } = calibration;
  const time = (seconds: number): string =>
    seconds === 0 ? "none" : seconds < DOWNTIME_FLOOR ? "< 1 s" : rough(seconds, TIME);
  const next = "downtime next year";
  const rows = [
    { label: "failure rates", range: factors.rates },
    { label: "repair and response times", range: factors.times },
  ];
  return {
    title: `Calibration of ${scenario}, ${periodText(calibration)}`,
    blocks: [
      text(
        `The log counts ${pluralize(outages.observed, "outage")}, where the scenario's causes give ${rough(outages.expected, PLAIN)} on average.`,
      ),
      table("Site factors", rows, [
        ["site factor", ({ label }) => label],
        [numeric("median"), ({ range }) => `${rough(factorAt(range, 0.5), PLAIN)}x`],
        [numeric("90 % range"), ({ range }) => range.map((bound) => `${rough(bound, PLAIN)}x`).join(" to ")],
      ]),
      groupedTable(
        "Next year, before and after the calibration",
        services.map(({ name, before, after }) => ({
          title: name,
          rows: [
            { when: "before", ...before },
            { when: "after", ...after },
          ],
        })),
        [
          ["service", ({ when }) => when],
          [numeric("mean", next), ({ mean_s }) => time(mean_s)],
          [numeric("median", next), ({ median_s }) => time(median_s)],
          [
            numeric("90 % prediction interval", next),
            ({ lower_s, upper_s }) =>
              upper_s < DOWNTIME_FLOOR
                ? time(upper_s)
                : `${lower_s < DOWNTIME_FLOOR ? 0 : time(lower_s)} to ${time(upper_s)}`,
          ],
          [
            numeric("chance of an SLO breach"),
            ({ breach_chance }) => breach_chance !== null && roughChance(breach_chance),
          ],
        ],
      ),
      text(
        ...notes.map(warn),
        quiet(
          `"Before" takes the scenario as written. "After" includes the uncertainty of the factors, which scale all causes alike${outages.timed === 0 ? "; the log says nothing about times" : ""}.`,
        ),
        `Wrote ${file}. Next: quorate run ${shellWord(file)}`,
      ),
    ],
  };
}

/** Returns the text of a scenario that includes the file `original`. */
export function calibratedScenario(original: string, calibration: Calibration): string {
  const { factors, outages } = calibration;
  const rangeOf = (range: FactorRange): string =>
    `{unknown: ${range.map((bound) => `${Number(bound.toPrecision(4))}x`).join("..")}}`;
  return `# quorate calibrate estimated these 90 % ranges from ${pluralize(outages.observed, "outage")}, ${periodText(calibration)}.
include: ${JSON.stringify(original)}
siteFactors:
  rates: ${rangeOf(factors.rates)}
  times: ${rangeOf(factors.times)}
`;
}
