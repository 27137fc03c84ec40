/** The answer of several runs: each service in each design, what is better, and whether it pays off. */
import type { Difference } from "../../experiment/compare/comparison.ts";
import type { Result } from "../../experiment/result/result.ts";
import { grouped } from "../../format/grouped.ts";
import { joined } from "../../format/joined.ts";
import { nameList } from "../../format/name-list.ts";
import { TIME } from "../../format/rough.ts";
import { YEAR } from "../../text/units.ts";
import { type Conclusion, conclusionsOfRuns } from "../conclusion.ts";
import { type Brief, paragraphOf, type Sentence, type Table, tableOf } from "./brief.ts";
import { costTable, payOffSentences } from "./costs.ts";
import { downtimeOfScript, interruption, leftOut, SCRIPT_ALONE } from "./run.ts";
import { againstFirst, betterIn, savedCell } from "./saved.ts";
import { downtimeCell, servicesToTell, verdictCell } from "./services.ts";
import { intervalsSentence } from "./sureness.ts";

/** Lines for the tables of services; one is told in any case. */
const LINES = 16;
const NAMES_MAX = 3;
const FATES_MAX = 2;

/** `differences` are none where the runs did not share their histories. */
export function comparisonBrief(runs: readonly Result[], differences: readonly Difference[]): Brief {
  const all = serviceNames(runs);
  const names = all.slice(0, Math.max(1, Math.floor(LINES / (runs.length + 2))));
  const told = runs.flatMap(({ services }) => services.filter(({ name }) => names.includes(name)));
  const isScript = areScripts(runs);
  return [
    ...names.flatMap((name) => serviceTable(name, runs, differences, isScript)),
    ...costTable(runs, differences),
    ...paragraphOf([
      ...payOffSentences(runs, differences, names[0]),
      ...ofDesigns(runs, ({ run }) => interruption(run).map(({ text }) => text)),
      ...ofDesigns(runs, ({ run }) => run.shared_fates.slice(0, 1)).slice(0, FATES_MAX),
      ...ofDesigns(isScript ? [] : runs, ({ run }) =>
        run.warnings
          .filter((text) => names.some((name) => text.startsWith(`${name}: `)))
          .map((text) => text.replace(/ \([^(]*\)$/, ".")),
      ),
      ...leftOut(all.length - names.length, "services"),
      { text: isScript ? SCRIPT_ALONE : intervalsSentence(runs, told) },
    ]),
  ];
}

/** Of these no rate is told. */
export function areScripts(runs: readonly Result[]): boolean {
  return runs.every(({ run }) => run.happened !== undefined);
}

/** Those with an objective first. */
export function serviceNames(runs: readonly Result[]): string[] {
  const services = runs.flatMap((result) => servicesToTell(result, Infinity));
  const stated = services.filter(({ thresholds }) => thresholds.length > 0);
  return [...new Set([...stated, ...services].map(({ name }) => name))];
}

function serviceTable(
  name: string,
  runs: readonly Result[],
  differences: readonly Difference[],
  isScript: boolean,
): Table[] {
  const own = differences.filter(({ service, metric }) => service === name && metric === "downtime_per_year");
  const rows = runs.flatMap(({ run, services }) => {
    const service = services.find((one) => one.name === name);
    return service === undefined
      ? []
      : { design: run.scenario.name, service, more: againstFirst(own, run.scenario.name) };
  });
  return tableOf(`${name} in each design, and what is saved against the first`, rows, [
    [name, ({ design }) => design],
    isScript
      ? ["down", ({ service }) => downtimeOfScript(service)]
      : ["down a year", ({ service }) => downtimeCell(service.metrics.downtime_per_year)],
    ["saved", ({ more, service }) => more && savedCell(more, TIME, isScript ? service.observed / YEAR : 1)],
    ["better in", ({ more }) => more && betterIn(more)],
    ["objective", ({ service }) => verdictCell(service)],
  ]);
}

/** Each text once, with the designs that it is true of. */
function ofDesigns(runs: readonly Result[], textsOf: (result: Result) => readonly string[]): Sentence[] {
  const all = runs.flatMap((result) =>
    textsOf(result).map((text) => ({ text, design: result.run.scenario.name })),
  );
  return grouped(all, ({ text }) => text).map(([text, own]) => {
    const designs =
      own.length === runs.length && own.length > 1
        ? "all"
        : nameList(
            own.map(({ design }) => design),
            NAMES_MAX,
          );
    return { text: `In ${designs}: ${text}`, tone: "warn" };
  });
}

/** Which design is down least, in a few words. */
export function headline(runs: readonly Result[], differences: readonly Difference[]): string {
  const conclusions = conclusionsOfRuns(runs, differences);
  if (conclusions.length === 0) return "Nothing could be compared: fewer than two variants were run";
  const won = conclusions.filter(({ best }) => best !== undefined);
  if (new Set(won.map(({ best }) => best)).size > 1) return "Which design is better depends on the service";
  if (won.length === 0) return withoutWinner(conclusions, runs);
  const design = `${won[0].best} is down ${runs.length > 2 ? "least" : "less"}`;
  return won.length === conclusions.length
    ? design
    : `${design} for ${joined(won.map(({ service }) => service))}`;
}

function withoutWinner(conclusions: readonly Conclusion[], runs: readonly Result[]): string {
  const { beaten } = conclusions.find((one) => one.beaten !== undefined) ?? {};
  if (beaten === undefined)
    return `No difference is shown between ${joined(runs.map(({ run }) => run.scenario.name))}`;
  const names = beaten.length > NAMES_MAX ? `${beaten.length} designs` : joined(beaten);
  return `${names} ${beaten.length === 1 ? "is" : "are"} beaten; no single best of the others is shown`;
}
