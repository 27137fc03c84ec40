/** The output and the report of `quorate size`. */

import { join } from "node:path";
import { roundUpToThreeDigits } from "../../../analysis/size/amounts.ts";
import { choosePlatform } from "../../../analysis/size/choice.ts";
import {
  type ComparedDowntime,
  limitingChecksText,
  type SizedDesign,
  type Sizing,
} from "../../../analysis/size/sizing.ts";
import { chosenDesignsOf } from "../../../analysis/study/decision/decide.ts";
import { PRODUCTION_SETUPS } from "../../../catalog/production.ts";
import { TRANSLATION_NOTE_KINDS } from "../../../scenario/translation/draft.ts";
import { SIZE_OUTPUT_FILES } from "../../../storage/run-folder.ts";
import { causeDisplayName } from "../../../text/format/cause-name.ts";
import {
  formatCount,
  formatCountWithNoun,
  formatExactPercent,
  formatWholePercent,
} from "../../../text/format/format.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { joined } from "../../../text/format/joined.ts";
import { formatAbridgedNameList } from "../../../text/format/name-list.ts";
import { DURATION_UNIT_SCALE, formatRoughValue } from "../../../text/format/rough.ts";
import { quoteForShell } from "../../../text/shell-word.ts";
import { formatTerabytes } from "../../../warnings/wording/overload-catalog.ts";
import { type CostChartPoint, drawDowntimeVersusCost } from "../../charts/cost-chart.ts";
import {
  type Blocks,
  type Cell,
  code,
  type Document,
  figure,
  list,
  numericColumn,
  quietLine,
  section,
  type Tone,
  table,
  text,
  warningToneLine,
} from "../../document/document.ts";
import { flooredYearlyDowntimeText, moneyScaleOf } from "../advise/phrases.ts";
import { importGapsLine, importGapsSection } from "../import-gaps.ts";
import { quorumsSection } from "../quorums.ts";
import { searchWarningLines } from "../search-warnings.ts";
import { guessSentences, missedByGuessSentences } from "../study/decision.ts";
import { currentEstateCapacityWarnings, sizingClaimLines } from "./claims.ts";
import {
  averageVmDowntimeReasons,
  downtimeChangeCell,
  serviceDowntimeByPlatformTable,
  sizedDowntimeCell,
} from "./downtimes.ts";
import { billOfMaterialsSection, hostsToBuyTable, reconciliationSection } from "./materials.ts";

/** Returns the output of `quorate size`. `folder` is undefined if no results were written. */
export function sizingOutput(sizing: Sizing, folder: string | undefined, isFull: boolean): Document {
  if (folder === undefined)
    return {
      title: sizing.scenario.title,
      blocks: text("The sizing was interrupted before any platform was finished, so it has no result yet."),
    };
  const closing = text(
    !isFull && importGapsLine(sizing.diagnostics, "--full", sizing.services),
    !isFull && quietLine("The report and --full have the bills of materials, and what was left or assumed."),
    sizing.designs.length > 0 &&
      quietLine(
        `To check the designs: quorate compare ${quoteForShell(join(folder, SIZE_OUTPUT_FILES.scenario))}`,
      ),
  );
  return {
    title: conclusion(sizing),
    blocks: [
      summary(sizing, isFull),
      text(...searchWarningLines(sizing.diagnostics, isFull)),
      isFull && [
        importGapsSection(sizing.diagnostics),
        details(sizing),
        quorumsSection(sizing.quorums, sizing),
      ],
      closing,
    ],
  };
}

export function sizingReport(sizing: Sizing): Document {
  const { quorate, engine, seed } = sizing;
  return {
    title: conclusion(sizing),
    blocks: [
      section(
        { id: "summary", title: "Summary" },
        summary(sizing, true),
        text(...searchWarningLines(sizing.diagnostics)),
        costFigure(sizing),
      ),
      quorumsSection(sizing.quorums, sizing),
      importGapsSection(sizing.diagnostics),
      details(sizing),
      section(
        { id: "reproduce", title: "Reproduce", fold: "screen" },
        text(
          `quorate ${quorate}, engine version ${engine}, seed ${seed}. Check the designs in the folder of this report:`,
        ),
        code(`quorate compare ${SIZE_OUTPUT_FILES.scenario} --out ../check`),
      ),
    ],
  };
}

/** Returns the headline, which names the best designs. */
function conclusion({ designs }: Sizing): string {
  const choice = choosePlatform(designs);
  const { guess, isShown, isBySurvival } = choice;
  if (guess !== undefined) return guessSentences(guess, platformNamer(designs))[0].slice(0, -1);
  const best = chosenDesignsOf(choice).map((number) => designs[number]);
  if (best.length === 0)
    return `No number of hosts ${designs.length > 0 ? "meets every SLO" : "passes the capacity checks"}`;
  const [{ hosts, verdict, cost_per_year: cost }] = best;
  const [names, s] = [
    joined(best.map(({ platform }) => PRODUCTION_SETUPS[platform]?.title ?? "The present platform")),
    best.length > 1 ? "" : "s",
  ];
  if (designs.length === 1) return `${names} needs ${formatCountWithNoun(hosts, "host")}`;
  if (isBySurvival)
    return `${names} survive${s} the most failures, with ${formatCountWithNoun(hosts, "host")}`;
  if (verdict === null)
    return cost
      ? `${names} cost${s} least, with ${formatCountWithNoun(hosts, "host")}`
      : `${names} need${s} the fewest hosts: ${formatCount(hosts)}`;
  return `${names} ${isShown ? `meet${s}` : "may meet"} every SLO ${cost ? "at the lowest cost" : "with the fewest hosts"}`;
}

function platformNamer(designs: readonly SizedDesign[]): (numbers: readonly number[]) => string {
  return (numbers) =>
    joined(
      numbers.map((number) => designs[number].platform),
      "or",
    );
}

/** Returns what the headline leaves out about the choice. */
function choiceRemarks({ designs }: Sizing): string[] {
  const choice = choosePlatform(designs);
  const nameOf = platformNamer(designs);
  return [
    ...(choice.guess ? guessSentences(choice.guess, nameOf).slice(1) : []),
    ...(choice.worse.length > 0
      ? [`The design on ${nameOf(choice.worse)} is no larger, but has more downtime.`]
      : []),
    ...missedByGuessSentences([choice], nameOf),
  ];
}

function designTable(sizing: Sizing): Blocks {
  const plain = (estimate: string, tone?: Tone): Cell => ({ estimate, interval: "", tone });
  const isByVm = leadsWithVm(sizing);
  const figuresOf = (design: SizedDesign): Omit<ComparedDowntime, "main_cause"> =>
    (isByVm && design.average_vm) || design;
  return table("The smallest design on each platform", [sizing.today ?? [], sizing.designs].flat(), [
    ["platform", ({ platform }) => platform],
    [numericColumn("hosts"), ({ hosts }) => formatCount(hosts)],
    ["limited by", limitingChecksText],
    [numericColumn(isByVm ? "VM downtime" : "downtime"), (design) => sizedDowntimeCell(figuresOf(design))],
    [numericColumn("change"), (design) => downtimeChangeCell(figuresOf(design))],
    [
      "SLO",
      ({ verdict }) =>
        verdict !== null &&
        plain(verdict, ({ met: "good", missed: "bad", undecided: undefined } as const)[verdict]),
    ],
    [
      numericColumn("cost"),
      ({ cost_per_year: cost }) => cost !== null && formatRoughValue(cost.total, moneyScaleOf(sizing), 3),
    ],
  ]);
}

function leadsWithVm({ today, designs }: Sizing): boolean {
  return [today, ...designs].every((design) => design?.average_vm);
}

function summary(sizing: Sizing, isFull: boolean): Blocks {
  return [
    text(...choiceRemarks(sizing)),
    currentEstateCapacityWarnings(sizing),
    designTable(sizing),
    remarks(sizing),
    averageVmDowntimeReasons(sizing),
    hostsToBuyTable(sizing),
    sizingClaimLines(sizing),
    serviceDowntimeByPlatformTable(sizing, isFull),
    text(orderSentence(sizing.designs)),
  ];
}

function remarks(sizing: Sizing): Blocks {
  const { designs, infeasible, unfinished, services, currency } = sizing;
  const subject = leadsWithVm(sizing)
    ? "an average VM"
    : formatAbridgedNameList(services, 3, " and ") + (services.length > 1 ? " together" : "");
  return text(
    unfinished.length > 0 && warningToneLine(`The sizing was interrupted before ${joined(unfinished)}.`),
    ...infeasible.map(({ platform, reason }) =>
      warningToneLine(`No number of hosts works on ${platform}. ${reason}`),
    ),
    ...designs
      .filter(({ verdict }) => verdict === "missed")
      .map((design) =>
        warningToneLine(
          `More hosts do not meet the SLO on ${design.platform}. ${causeSentences(design).join(" ")}`,
        ),
      ),
    `The downtime is that of ${subject}, per year, and rests on the scenario's failure rates.${currency ? " The cost is that of hosts and licenses, per year." : ""}`,
  );
}

/**
 * Says whether the designs' ranking by downtime and their SLO verdicts hold across the plausible range of
 * assumed values.
 */
function orderSentence(designs: readonly SizedDesign[]): string | false {
  const pairs = designs.flatMap(({ platform, order = [] }) =>
    order.map(({ than, holds }) => ({ names: `${platform} and ${than}`, holds })),
  );
  const weak = pairs.flatMap(({ names, holds }) => (holds ? [] : names));
  const verdicts = designs.flatMap(({ platform, verdict_reversible }) =>
    verdict_reversible ? platform : [],
  );
  return (
    [
      pairs.length > 0 &&
        (weak.length === 0
          ? "The order by downtime holds across the plausible range of assumed values."
          : `Assumed values could reverse the order by downtime of ${formatAbridgedNameList(weak, 2, ", and of ")}.`),
      verdicts.length > 0 && `Assumed values could reverse the SLO verdict of ${joined(verdicts)}.`,
    ]
      .filter(Boolean)
      .join(" ") || false
  );
}

function causeSentences({ dominant }: SizedDesign): string[] {
  return groupByKey(
    dominant.filter(({ share }) => share >= 0.05),
    ({ service }) => service,
  ).map(
    ([service, causes]) =>
      `The downtime of ${service} comes from ${joined(causes.map(({ cause, share }) => `${causeDisplayName(cause)} (${formatWholePercent(share)})`))}.`,
  );
}

function details(sizing: Sizing): Blocks {
  const scale = moneyScaleOf(sizing);
  return sizing.designs.map((design) => {
    const { platform, clusters, notes, cost_per_year: cost } = design;
    return section(
      { id: platform, title: PRODUCTION_SETUPS[platform]?.title ?? platform },
      text(
        ...clusters.map(
          ({ name, hosts, limit, disk_bytes_per_host: disk }) =>
            `${name} has ${formatCountWithNoun(hosts, "host")}. One fewer fails the ${limit?.check} check. ${limit?.reason}${disk === null ? "" : ` Each host with data needs ${formatTerabytes(roundUpToThreeDigits(disk))} of raw disk.`}`,
        ),
        `The downtime of the compared services is ${flooredYearlyDowntimeText(design.downtime_s_per_year)} a year, at ${formatExactPercent(sizing.confidence)} confidence.`,
        ...causeSentences(design),
        cost !== null &&
          `Hosts cost ${formatRoughValue(cost.hosts, scale, 3)} a year, and licenses ${formatRoughValue(cost.licenses, scale, 3)}.`,
      ),
      billOfMaterialsSection(design, sizing),
      reconciliationSection(design),
      TRANSLATION_NOTE_KINDS.map((kind) =>
        section(
          { title: kind[0].toUpperCase() + kind.slice(1) },
          list(notes.flatMap((note) => (note.kind === kind ? note.text : []))),
        ),
      ),
    );
  });
}

/** Plots each design's downtime against its cost, or against its number of hosts if there are no prices. */
function costFigure(sizing: Sizing): Blocks {
  const isPriced = sizing.currency !== null;
  const format = (cost: number): string =>
    isPriced
      ? formatRoughValue(cost, moneyScaleOf(sizing), 3)
      : Number.isInteger(cost)
        ? formatCount(cost)
        : "";
  const points = [sizing.today ?? [], sizing.designs]
    .flat()
    .map((design) => ({ ...design, ...(leadsWithVm(sizing) && design.average_vm) }))
    .filter(({ cost_per_year: cost }) => !isPriced || cost !== null)
    .map(
      ({
        platform,
        hosts,
        cost_per_year: cost,
        downtime_s_per_year: { estimate, lower, upper },
      }): CostChartPoint => ({
        mark: platform,
        label: `${platform}: ${formatCountWithNoun(hosts, "host")}, ${flooredYearlyDowntimeText({ estimate, lower, upper }, formatRoughValue(estimate, DURATION_UNIT_SCALE))}`,
        cost: cost?.total ?? hosts,
        downtime: estimate,
        range: [lower ?? estimate, upper ?? estimate],
        isOnPath: platform === "today",
      }),
    );
  const title = `Downtime against ${isPriced ? "cost" : "hosts"}`;
  const description = points.map(({ label }) => label).join("; ");
  const axis = isPriced ? "cost per year" : "hosts";
  return figure(title, () =>
    drawDowntimeVersusCost({ id: "costs", title, description, points, axis, format, hasNames: true }),
  );
}
