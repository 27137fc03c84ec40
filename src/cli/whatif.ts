/** The `whatif` command, which says what a drain or a failure would do to a site as it is now. */

import { type Command, Option } from "commander";
import { jsonText } from "../report/json/text.ts";
import { secondsSince } from "../runner/pool/progress.ts";
import { UsageError } from "../usage-error.ts";
import { EXIT_OBJECTIVE_MISSED } from "./options/run.ts";
import { parseNonNegativeDuration, parseRollStepSize } from "./options/values.ts";
import { withProgress } from "./running/progress.ts";

interface WhatIfArguments {
  readonly drain?: readonly string[];
  readonly reboot?: readonly string[];
  readonly fail?: readonly string[];
  readonly roll?: readonly string[];
  readonly parallel?: number;
  readonly tolerate?: number;
  readonly ignore?: readonly string[];
  readonly force?: boolean;
  readonly strict?: boolean;
  readonly markdown?: boolean;
  readonly json?: boolean;
  readonly quiet?: boolean;
}

export function register(program: Command): void {
  const collect = (name: string, earlier: readonly string[] = []): string[] => [...earlier, name];
  program
    .command("whatif")
    .description("say whether a node, host or rack can be taken down now")
    .argument("<files...>", "exports or folders, as for quorate import; - reads standard input")
    .option("--drain <name>", "drain this node, host or location (repeatable)", collect)
    .option("--reboot <name>", "drain it, switch it off, bring it back and uncordon it (repeatable)", collect)
    .option(
      "--fail <name>",
      "fail this node, host, domain or datastore after the drains (repeatable)",
      collect,
    )
    .addOption(
      new Option(
        "--roll <selection>",
        "reboot these one after another: names, a wildcard, a location, a cluster or a label selector (repeatable)",
      )
        .argParser(collect)
        .conflicts(["drain", "reboot", "fail"]),
    )
    .option("--parallel <n>", "reboot this many at once in a roll (default: 1)", parseRollStepSize)
    .option(
      "--tolerate <duration>",
      "accept each interruption up to this length; unlike in compare, this is not a downtime per year",
      parseNonNegativeDuration,
    )
    .option(
      "--ignore <pattern>",
      "accept whatever happens to these namespaces, workloads or VMs; * is a wildcard (repeatable)",
      collect,
    )
    .option("--force", "let a drain delete pods without a controller, as kubectl does")
    .option("--strict", "answer unknown if a check lacks its input")
    .addOption(new Option("--markdown", "print the whole answer as Markdown").conflicts("json"))
    .option("--json", "print the answer as one JSON object")
    .option("-q, --quiet", "do not show progress")
    .addHelpText("after", HELP)
    .action(whatif);
}

const HELP = `
The exit code is 0 if the verdict is safe, and 99 if it is unsafe or unknown.
No flag accepts a blocked drain or a lost control plane quorum, and --tolerate
accepts no lost data. Without a question, the command prints a row for each
node, host and location, and exits with 0. It writes no files.

Examples:
  quorate init --sample tutorial
  quorate whatif . --drain worker-1
  quorate whatif . --drain esx-04 --fail worker-1
  quorate whatif . --drain esx-04 --strict
  quorate whatif . --reboot worker-1 --tolerate 60s --force
  quorate whatif . --roll 'esx-*' --parallel 2 --ignore shop
  quorate whatif .`;

async function whatif(files: readonly string[], options: WhatIfArguments): Promise<void> {
  const api = await import("../api/whatif.ts");
  const { whatifTableView, whatifView } = await import("../report/views/whatif.ts");
  const { renderForStdout } = await import("./running/render.ts");
  const { json, markdown = false, quiet, drain, reboot, fail, roll, parallel } = options;
  const started = performance.now();
  const reporting = <T>(
    counted: string,
    work: (onProgress: (done: number, of: number) => void) => Promise<T>,
  ): Promise<T> =>
    withProgress(quiet, (show) =>
      work((done, of) => show({ phase: "sets", counted, done, of, elapsed: secondsSince(started) })),
    );
  const view = { isWhole: markdown, now: Date.now() };
  if (parallel !== undefined && roll === undefined)
    throw new UsageError("--parallel applies only to a roll; add --roll, or leave it out");
  if (drain ?? reboot ?? fail ?? roll) {
    const answer = await reporting(" parts of the roll and its search", (onProgress) =>
      api.whatif(files, { ...options, onProgress }),
    );
    process.stdout.write(json ? jsonText(answer) : renderForStdout(whatifView(answer, view), options));
    if (answer.verdict !== "safe") process.exitCode = EXIT_OBJECTIVE_MISSED;
    return;
  }
  const table = await reporting(" drains, failures and reboots", (onProgress) =>
    api.whatifTable(files, onProgress, options),
  );
  process.stdout.write(json ? jsonText(table) : renderForStdout(whatifTableView(table, view), options));
}
