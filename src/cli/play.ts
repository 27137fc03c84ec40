/** `quorate play`: the site of a scenario, live in a browser. */
import { join } from "node:path";
import type { Command } from "commander";
import { appearanceOf } from "../report/terminal/appearance.ts";
import { warningsText } from "../report/terminal/warnings.ts";
import { fileName } from "../results/file-name.ts";
import { version } from "../version.ts";
import type { OpeningOptions } from "./input/opening.ts";
import { parseDayTime, parseNumber, parseSeed } from "./options/values.ts";
import { VARIANT_OPTION } from "./options/variant.ts";
import { openInBrowser } from "./running/browser.ts";
import { makeOwnFolder } from "./running/own-folder.ts";
import { writeNamedFile } from "./running/write-file.ts";

export function register(program: Command): void {
  program
    .command("play")
    .description("watch the site in a browser, break things, change it: one HTML file that works offline")
    .argument("<run|file...>", "scenario files, or folders of runs")
    .option("-o, --out <file>", "only write the page, to this file")
    .option("--at <time>", 'open at this moment: 34d, "day 34 07:12"', parseDayTime)
    .option("-k, --replication <number>", "number of the history, from 0", parseNumber)
    .option("-s, --seed <text>", "seed, for a scenario file (default: 1)", parseSeed)
    .option(...VARIANT_OPTION)
    .addHelpText("after", HELP)
    .action(play);
}

const HELP = `
Without --out the page goes to results/NAME.html and is opened, with $BROWSER
if that is set. It holds the text of the scenario. The histories are those of
quorate run and quorate replay. Unless told it opens with the worst history of
a run; of a file with the first that has an outage, or with --at with the first.
What can be done on it: docs/guides/investigate.md.`;

const FOLDER = "results";

async function play(paths: string[], options: OpeningOptions & { readonly out?: string }): Promise<void> {
  const { readOpening } = await import("./input/opening.ts");
  const { stillOf } = await import("../report/site/still.ts");
  const { playPage } = await import("../play/document.tsx");
  const { playReport } = await import("../report/terminal/play.ts");
  const all = await Promise.all(paths.map((path) => readOpening(path, options)));
  const [{ model, opening }] = all;
  const still = stillOf(model, opening.history, opening.at);
  const page = playPage(
    all.map((one) => one.opening),
    still,
    version(),
  );
  const file = options.out ?? inResults(`${fileName(model.name)}.html`);
  writeNamedFile(file, page);
  const look = appearanceOf(process.stdout);
  const warnings = new Set(all.flatMap((each) => each.opening.warning ?? []));
  process.stdout.write(warningsText([...warnings], look.width));
  process.stdout.write(playReport(file, still, opening.at, look));
  if (options.out === undefined) openInBrowser(file);
}

function inResults(name: string): string {
  makeOwnFolder(FOLDER);
  return join(FOLDER, name);
}
