/** A comparison: what it says, and the differences between variants with their intervals. */

import { type ComparedMetric, type Difference, ofServices } from "../../experiment/compare/comparison.ts";
import { AVAILABILITY } from "../../experiment/metrics/service/availability.ts";
import {
  formatCount,
  formatDurationChange,
  formatExactPercent,
  formatNumberChange,
  formatWholePercent,
} from "../../format/format.ts";
import { grouped } from "../../format/grouped.ts";
import { areScripts, comparisonBrief, headline } from "../brief/comparison.ts";
import type { IntervalRow } from "../charts/index.ts";
import { drawIntervals } from "../charts/index.ts";
import { conclusionsOfRuns } from "../conclusion.ts";
import type { RunData } from "../read/run-data.ts";
import { availabilityFigure } from "./availability.ts";
import { badge, sign, type Tone } from "./badge.ts";
import { briefHtml } from "./brief.ts";
import { type Html, html } from "./html.ts";
import { metricCells, metricColumns } from "./metric-cells.ts";
import {
  estimate,
  figure,
  groupedTable,
  note,
  type Place,
  paragraph,
  type Row,
  section,
  unbroken,
} from "./pieces.ts";

/** What is shown for how sure a difference is. */
const VERDICTS: Readonly<Record<Difference["verdict"], { text: string; tone: Tone | undefined }>> = {
  better: { text: "better", tone: "good" },
  worse: { text: "worse", tone: "bad" },
  undecided: { text: "undecided", tone: "warn" },
  alike: { text: "alike", tone: undefined },
};

/** The answer of a comparison: which variant is better for which service. */
export function conclusionSection(
  runs: readonly RunData[],
  differences: readonly Difference[],
  place: Place,
): Html {
  const results = runs.map(({ result }) => result);
  const conclusions = areScripts(results) ? [] : conclusionsOfRuns(results, differences);
  return section(
    place,
    "answer",
    headline(results, differences),
    briefHtml(comparisonBrief(results, differences)),
    conclusions.map(
      ({ service, sentences }) => html`<p><b>${service}:</b> ${sentences.map(unbroken).join(" ")}</p>
`,
    ),
    note(sameRandomness(differences)),
  );
}

/** Less than this is not worth telling. */
const VARIANCE_SAVED_MIN = 0.1;

function sameRandomness(differences: readonly Difference[]): string {
  const text = "All variants ran on the same randomness: what a part suffers in one it suffers in all";
  const most = Math.max(0, ...differences.map(({ variance_saved }) => variance_saved || 0));
  return most < VARIANCE_SAVED_MIN
    ? `${text}.`
    : `${text}. That saved up to ${Math.round(100 * most)} % of the variance of a difference.`;
}

/** With more variants than this each is shown against the first one only. */
const ALL_PAIRS_MAX = 5;

/** Differences between variants as a plot and a table. */
export function differencesSection(differences: readonly Difference[], place: Place): Html | undefined {
  const first = differences[0]?.than;
  const variants = new Set(differences.flatMap(({ variant, than }) => [variant, than]));
  const areMany = variants.size > ALL_PAIRS_MAX;
  const shown = areMany ? differences.filter(({ than }) => than === first) : differences;
  const downtimes = shown.filter(({ metric }) => metric === "downtime_per_year");
  if (downtimes.length === 0) return undefined;
  const [{ confidence }] = downtimes;
  const title = "Difference in downtime a year";
  const chart = drawIntervals({
    id: `${place.prefix}differences-chart`,
    title,
    description: downtimes.map(describe).join(" "),
    rows: downtimes.map((difference) => ({
      label: pairOf(difference),
      group: difference.service,
      ...drawnAs(difference),
      reference: 0,
    })),
    scale: "duration",
    axis: "difference in downtime, per year: less to the left",
    reference: "no difference",
  });
  return section(
    place,
    "differences",
    "Differences",
    paragraph(
      `Each line is the downtime of the first variant less that of the second: left of the middle the first one is down less. Where it crosses the middle, no difference is shown. The intervals of a service hold all at once with ${formatExactPercent(confidence)} confidence.`,
    ),
    figure(chart, title, differencesTable(shown)),
    areMany && note(`Each variant is shown against ${first}; differences.arrow has all pairs.`),
  );
}

/** What came out alike has no interval. */
function drawnAs(difference: Difference): Omit<IntervalRow, "label" | "group"> {
  const { estimate: middle, lower, upper, verdict } = difference;
  if (verdict === "alike") return { estimate: 0, lower: 0, upper: 0, value: "alike" };
  const { estimate: text, interval } = formatDurationChange(difference);
  return { estimate: middle, lower, upper, value: text, detail: interval, verdict: toneOf(difference) };
}

function describe(difference: Difference): string {
  const { estimate: text, interval } = formatDurationChange(difference);
  return `${difference.service}, ${pairOf(difference)}: ${text} (${interval}), ${VERDICTS[difference.verdict].text}.`;
}

function pairOf({ variant, than }: Difference): string {
  return `${variant} vs ${than}`;
}

function toneOf({ verdict }: Difference): "good" | "bad" | "undecided" {
  if (verdict === "better") return "good";
  return verdict === "worse" ? "bad" : "undecided";
}

function differencesTable(differences: readonly Difference[]): Html {
  return groupedTable(
    "Differences between variants",
    [
      { title: "pair" },
      { title: "what" },
      { title: "difference", isNumber: true },
      { title: "verdict" },
      { title: "variance saved by pairing", isNumber: true },
      { title: "replications needed", isNumber: true },
    ],
    grouped(ofServices(differences), ({ service }) => service).map(([service, own]) => ({
      title: service,
      rows: own.map(differenceRow),
    })),
  );
}

function differenceRow(difference: Difference & { metric: ComparedMetric }): Row {
  const { metric, verdict, variance_saved: saved, replications_needed: needed } = difference;
  const { text, tone } = VERDICTS[verdict];
  return [
    pairOf(difference),
    AVAILABILITY[metric].label,
    estimate(
      metric === "downtime_per_year" ? formatDurationChange(difference) : formatNumberChange(difference),
    ),
    tone === undefined ? text : sign(text, tone),
    Number.isNaN(saved) ? "" : formatWholePercent(saved),
    Number.isNaN(needed) ? "" : formatCount(Number(needed.toPrecision(2))),
  ];
}

/** Availability and downtime of every service in every variant, beside each other. */
export function sideBySideSection(runs: readonly RunData[], place: Place): Html {
  const names = [...new Set(runs.flatMap(({ shown }) => shown.map(({ name }) => name)))];
  const groups = names.map((name) => ({
    name,
    own: runs.flatMap(({ result }) => {
      const service = result.services.find((one) => one.name === name);
      return service === undefined ? [] : [{ variant: result.run.scenario.name, service }];
    }),
  }));
  const rows = groups.flatMap(({ name, own }) =>
    own.map(({ variant, service: { metrics, objective } }) => ({
      label: variant,
      group: name,
      availability: metrics.availability,
      objective,
    })),
  );
  const numbers = groupedTable(
    "Services in every variant",
    [{ title: "variant" }, { title: "objective" }, ...metricColumns(AVAILABILITY)],
    groups.map(({ name, own }) => ({
      title: name,
      rows: own.map(({ variant, service: { objective, metrics } }) => [
        variant,
        objective && badge(objective),
        ...metricCells(AVAILABILITY, metrics),
      ]),
    })),
  );
  return section(
    place,
    "side-by-side",
    "Side by side",
    availabilityFigure("side-by-side-chart", rows, numbers, place),
  );
}
