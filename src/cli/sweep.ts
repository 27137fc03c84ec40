/** `quorate sweep`: many designs of one scenario, which of their parameters matter, and which design to take. */
import { availableParallelism } from "node:os";
import { type Command, Option } from "commander";
import { withLegacySweepDefaults } from "../compat/cli/index.ts";
import type { Share } from "../experiment/parts/job.ts";
import type { SweepAsked } from "../experiment/parts/request.ts";
import type { Progress } from "../experiment/replicate/progress.ts";
import type { Method } from "../experiment/run/method.ts";
import type { Plan } from "../experiment/sweep/design.ts";
import type { SweepOutcome } from "../experiment/sweep/outcome.ts";
import { formatCount } from "../format/format.ts";
import type { Sentence } from "../report/brief/brief.ts";
import { jsonText } from "../report/json/text.ts";
import { appearanceOf } from "../report/terminal/appearance.ts";
import type { Resolved } from "../scenario/index.ts";
import { UsageError } from "../usage-error.ts";
import { version } from "../version.ts";
import { OBJECTIVE_MISSED, overridesOf, withHistoryOptions } from "./options/run.ts";
import { parseDesigns, parseDuration, parseReplications, parseSamples } from "./options/values.ts";
import { VARIANT_OPTION } from "./options/variant.ts";
import { MIDDLE_VALUES, notesText } from "./running/answer.ts";
import { isTold, onInterrupt, sayHowToGoOn } from "./running/interrupt.ts";
import { ownFolder } from "./running/own-folder.ts";
import { doPart } from "./running/part.ts";
import { type ShowProgress, withProgress } from "./running/progress.ts";

interface SweepArguments {
  readonly variant?: string;
  readonly set?: readonly string[];
  readonly latin?: number;
  readonly morris?: number;
  readonly sobol?: number;
  readonly oneAtATime?: boolean;
  readonly select?: boolean;
  readonly indifference?: number;
  readonly replications?: number;
  readonly method?: Method;
  readonly confidence: number;
  readonly horizon?: string;
  readonly seed: string;
  readonly workers?: number;
  readonly out?: string;
  readonly part?: Share;
  readonly resumes?: boolean;
  readonly json?: boolean;
  readonly quiet?: boolean;
}

export function register(program: Command): void {
  const command = program
    .command("sweep")
    .description("simulate many designs of one scenario: which parameters matter, and which design to take")
    .argument("<file>", "scenario file")
    .option(...VARIANT_OPTION)
    .addOption(
      new Option(
        "--set <path=values>",
        "what to vary: PATH=8,12,16 or PATH=500h..8000h; again for each",
      ).argParser((text: string, before: readonly string[] = []) => [...before, text]),
    )
    .option("--latin <designs>", "so many designs, spread evenly (Latin hypercube)", parseDesigns)
    .option("--morris <trajectories>", "which of many parameters matter, cheaply: 10 to 50", parseSamples)
    .option("--sobol <samples>", "how much of the variance each parameter explains: 64 or more", parseSamples)
    .option("--one-at-a-time", "the scenario as it is, and with each value of one parameter")
    .option("--select", "pick the best design, with replications where they decide")
    .option(
      "--indifference <duration>",
      "downtime a year not worth telling apart, for --select",
      parseDuration,
    )
    .option(
      "-n, --replications <number>",
      "histories of each design; with --select the most of one",
      parseReplications,
    );
  withHistoryOptions(command, "where tables go (default: results/<scenario>-sweep-<seed>)")
    .addHelpText("after", HELP)
    .action(sweep);
}

const HELP = `
All combinations of the values are simulated unless another design is named.
PATH+PATH=8,12 sets several paths to the same value, such as a number of hosts
and how many of them are paid for. LOW..HIGH is a range, LOW..HIGH:log one in
equal ratios; ranges are for --latin, --morris, --sobol and --one-at-a-time.

--select picks the cheapest design that meets every objective, or, without
costs or objectives, the one with the least downtime. Ctrl-C keeps what is
finished. Exit codes: 0 done, 2 wrong input, 99 no design meets the objectives,
130 interrupted.`;

async function sweep(file: string, options: SweepArguments): Promise<void> {
  checkOptions(options);
  const { parseVariant } = await import("../scenario/load/one-variant.ts");
  const { scenarioText } = await import("../scenario/readable.ts");
  const { compile } = await import("../scenario/index.ts");
  const { set = [], select, indifference, out, seed, variant } = options;
  const text = scenarioText(file);
  const base = parseVariant(text, file, variant, overridesOf(options));
  const model = compile(base);
  const asked = { set, plan: planOf(options), ...(select && { select: { indifference } }) };
  return answerSweep(
    base,
    asked,
    () => out ?? ownFolder(`${base.name}-sweep-${seed}`, [file], variant, [model]),
    withLegacySweepDefaults(options, model),
  );
}

/** Plans the sweep and simulates it, says what came of it, and sets the exit code. `folderOf` is asked when the plan is right. */
export async function answerSweep(
  base: Resolved,
  { set, plan, select }: SweepAsked,
  folderOf: () => string,
  options: SweepArguments,
): Promise<void> {
  const { parseParameters } = await import("./options/parameters.ts");
  const { planSweep } = await import("../experiment/sweep/plan.ts");
  const { runSweep, sweepShare } = await import("../experiment/sweep/run-sweep.ts");
  const { seed, method, replications, confidence, workers = availableParallelism(), part, resumes } = options;
  const sweep = planSweep(base, {
    parameters: parseParameters(set),
    set,
    plan,
    seed,
    selects: select !== undefined,
  });
  const label = `${formatCount(sweep.design.points.length)} designs: `;
  const how = (folder: string, signal: AbortSignal, show: ShowProgress) => ({
    seed,
    method,
    replications,
    confidence,
    workers,
    select,
    resumes,
    folder,
    signal,
    version: version(),
    onProgress: (now: Progress) => show(now, label),
  });
  if (part !== undefined)
    return doPart(part, options, (...all) => sweepShare(sweep, { ...how(...all), part }));
  const folder = folderOf();
  const interrupt = onInterrupt();
  const outcome = await withProgress(options.quiet, (show) =>
    runSweep(sweep, how(folder, interrupt.signal, show)),
  );
  if (isTold(interrupt, options)) {
    process.stdout.write(await printed(outcome, options.json ?? false));
    if (!options.json) process.stdout.write(notesText(leftOutOf(base)));
  }
  sayHowToGoOn(interrupt, folder);
  process.exitCode = interrupt.exitCode ?? (missesAll(outcome) ? OBJECTIVE_MISSED : 0);
}

/** What a sweep does not look at. */
function leftOutOf({ ranges, scenario }: Resolved): Sentence[] {
  const objectives = Object.values(scenario.services ?? {}).flatMap(({ objective = [] }) => objective);
  const text = "Objectives with years are not judged here; run and compare do that.";
  return [
    ...(ranges.length > 0 ? [MIDDLE_VALUES] : []),
    ...(objectives.some((one) => typeof one !== "number") ? [{ text, tone: "warn" } as const] : []),
  ];
}

function checkOptions(options: SweepArguments): void {
  const { set = [], latin, morris, sobol, oneAtATime, select, indifference } = options;
  if (set.length === 0)
    throw new UsageError(
      "--set is missing: what is to vary, such as --set clusters.prod.hosts.esx.count=8,12,16",
    );
  const designs = Object.entries({ latin, morris, sobol, "one-at-a-time": oneAtATime })
    .filter(([, value]) => value !== undefined)
    .map(([name]) => `--${name}`);
  if (designs.length > 1)
    throw new UsageError(`${designs.join(" and ")} exclude each other: name one design`);
  if (select && designs.length > 0 && latin === undefined)
    throw new UsageError(`--select picks from all combinations or from --latin, not from ${designs[0]}`);
  if (select && options.replications === 1)
    throw new UsageError("--select needs two replications of a design at least; leave --replications out");
  if (indifference !== undefined && !select) throw new UsageError("--indifference goes with --select");
}

function planOf({ latin, morris, sobol, oneAtATime }: SweepArguments): Plan {
  if (latin !== undefined) return { kind: "latin", size: latin };
  if (morris !== undefined) return { kind: "morris", size: morris };
  if (sobol !== undefined) return { kind: "sobol", size: sobol };
  return { kind: oneAtATime ? "one-at-a-time" : "grid" };
}

/** Whether it is beyond doubt that no design meets its objectives. */
function missesAll({ points, choice }: SweepOutcome): boolean {
  if (choice?.goal === "cheapest") return choice.isDecided && choice.selected === undefined;
  const misses = points.map(({ services }) =>
    services.some(({ objective }) => objective?.verdict === "missed"),
  );
  return misses.length > 0 && misses.every((is) => is);
}

async function printed(outcome: SweepOutcome, isJson: boolean): Promise<string> {
  if (isJson) {
    const { sweepJson } = await import("../report/json/sweep.ts");
    return jsonText(sweepJson(outcome));
  }
  const { sweepReport } = await import("../report/terminal/sweep/sweep.ts");
  return sweepReport(outcome, appearanceOf(process.stdout));
}
