/** The result of a comparison for a person: what it says, the differences, and the variants side by side. */
import { join } from "node:path";
import { type CompareOutcome, hasResults } from "../../experiment/compare/compare.ts";
import { type Difference, ofServices } from "../../experiment/compare/comparison.ts";
import { AVAILABILITY } from "../../experiment/metrics/service/availability.ts";
import {
  formatCount,
  formatDurationChange,
  formatNumberChange,
  formatWholePercent,
} from "../../format/format.ts";
import { variantFolder } from "../../results/folder/variant-folder.ts";
import { paragraphOf } from "../brief/brief.ts";
import { serviceNames } from "../brief/comparison.ts";
import { costTable, payOffSentences } from "../brief/costs.ts";
import { conclusionsOfRuns } from "../conclusion.ts";
import type { Appearance } from "./appearance.ts";
import { blocksText } from "./brief.ts";
import { type Cell, matrix, type Section } from "./matrix.ts";
import { nothingFinished } from "./nothing-finished.ts";
import { sideBySide } from "./run/side-by-side.ts";
import { wrap } from "./wrap.ts";

/** `folder` is where the comparison went, as the person named it. */
export function compareReport(outcome: CompareOutcome, folder: string, look: Appearance): string {
  const { runs, notRun, replaced, differences } = outcome;
  if (!hasResults(outcome)) return nothingFinished("Comparison", folder, look);
  const finished = runs.map((result) => ({
    result,
    replaced,
    folder: join(folder, variantFolder(result.run.scenario.name)),
  }));
  const where = `The comparison is in ${folder}${replaced ? ", in place of an earlier one" : ""}.`;
  const parts = [
    conclusionSection(outcome, look),
    blocksText(
      [
        ...costTable(runs, differences),
        ...paragraphOf(payOffSentences(runs, differences, serviceNames(runs)[0])),
      ],
      look,
    ),
    differenceSections(outcome, look),
    sideBySide(finished, notRun, "variant", look).trimEnd(),
    wrap(where, look.width).map(look.colors.dim).join("\n"),
  ];
  return `${parts.filter((part) => part !== "").join("\n\n")}\n`;
}

function conclusionSection(
  { runs, differences, interrupted }: CompareOutcome,
  { colors, width }: Appearance,
): string {
  if (interrupted && differences.length === 0) {
    return colors.yellow("Interrupted before two variants were run: nothing could be compared.");
  }
  return conclusionsOfRuns(runs, differences)
    .map(({ service, sentences }) => {
      const lines = sentences.flatMap((sentence) => wrap(sentence, width - 2).map((line) => `  ${line}`));
      return [colors.bold(service), ...lines].join("\n");
    })
    .join("\n");
}

/** Every variant against the first, and what their common histories were worth. */
function differenceSections({ runs, differences }: CompareOutcome, look: Appearance): string {
  const [first, ...others] = runs.map(({ run }) => run.scenario.name);
  const against = ofServices(differences).filter(({ than }) => than === first);
  const services = [...new Set(against.map(({ service }) => service))];
  const sections = services.map((service): Section => {
    const cells = (metric: string, cellOf: (difference: Difference) => Cell | undefined) =>
      others.map((variant) => {
        const found = against.find(
          (one) => one.service === service && one.metric === metric && one.variant === variant,
        );
        return found && cellOf(found);
      });
    return {
      title: `${service}, compared with ${first}`,
      quantities: [
        { label: AVAILABILITY.downtime_per_year.label, cells: cells("downtime_per_year", downtimeCell) },
        { label: AVAILABILITY.outages_per_year.label, cells: cells("outages_per_year", outagesCell) },
        { label: "variance saved", cells: cells("downtime_per_year", savedCell) },
      ],
    };
  });
  return sections.length === 0 ? "" : matrix(sections, others, look);
}

const TONES = { better: "good", worse: "bad", undecided: "open", alike: undefined } as const;

function downtimeCell(difference: Difference): Cell {
  const { verdict } = difference;
  if (verdict === "alike") return { estimate: "alike", interval: "" };
  return { ...formatDurationChange(difference), tone: TONES[verdict] };
}

function outagesCell(difference: Difference): Cell {
  const { verdict } = difference;
  if (verdict === "alike") return { estimate: "alike", interval: "" };
  return { ...formatNumberChange(difference), tone: TONES[verdict] };
}

/** By comparing the same histories instead of different ones. */
function savedCell({ variance_saved: varianceSaved, replications }: Difference): Cell | undefined {
  if (Number.isNaN(varianceSaved)) return undefined;
  const pairs = `${formatCount(replications)} pairs`;
  return { estimate: formatWholePercent(varianceSaved), interval: pairs };
}
