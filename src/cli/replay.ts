/** `quorate replay`: what happened in one replication. */
import { availableParallelism } from "node:os";
import type { Command } from "commander";
import type { History } from "../analysis/replay/history.ts";
import type { ReplayOverview } from "../analysis/replay/replay.ts";
import type { ReplaySource } from "../analysis/replay/source.ts";
import { howSeldom } from "../report/how-seldom.ts";
import { jsonText } from "../report/json/text.ts";
import { appearanceOf } from "../report/terminal/appearance.ts";
import type { StoredRun } from "../runner/stored-run.ts";
import { formatCount, formatDuration } from "../text/format/format.ts";
import { UsageError } from "../usage-error.ts";
import { version } from "../version.ts";
import { parseDayTime, parseNumber, parseSeed } from "./options/values.ts";
import { VARIANT_OPTION } from "./options/variant.ts";
import { withProgress } from "./running/progress.ts";

interface ReplayArguments {
  readonly variant?: string;
  readonly replication?: number;
  readonly branch?: number;
  readonly worst?: string;
  readonly seed?: string;
  readonly service?: string;
  readonly incident?: number;
  readonly part?: string;
  readonly from?: number;
  readonly to?: number;
  readonly all?: boolean;
  readonly arrow?: string;
  readonly json?: boolean;
  readonly quiet?: boolean;
}

export function register(program: Command): void {
  program
    .command("replay")
    .description("print the event timeline of one replication and the causes of its outages")
    .argument("<run|file>", "results folder of a run, or scenario file")
    .option(...VARIANT_OPTION)
    .option("-k, --replication <number>", "replication to replay, numbered from 0", parseNumber)
    .option(
      "--branch <number>",
      "importance-sampling branch of the replication (column branch of outages.arrow)",
      parseNumber,
    )
    .option("--worst <service>", "replay the worst case for this service")
    .option("-s, --seed <text>", "random seed for a scenario file (default: 1)", parseSeed)
    .option("--service <name>", "show only the outages of this service and their causes")
    .option("--incident <number>", "show only this incident", parseNumber)
    .option("--part <name>", "show only events that involve this component, group, cluster or name prefix")
    .option(
      "--from <time>",
      'show only events from this time on, such as 34d or "day 34 07:12"',
      parseDayTime,
    )
    .option("--to <time>", "show only events up to this time", parseDayTime)
    .option("--all", "print one line per event, and include incidents that caused no outage")
    .option("--arrow <file>", "also write the full timeline to this Arrow file")
    .option("--json", "print the result as one JSON object")
    .option("-q, --quiet", "do not show progress")
    .addHelpText("after", HELP)
    .action(replay);
}

const HELP = `
The replication is simulated again from the scenario, the seed and its number.
A results folder supplies the scenario and the seed. By default, replay shows
the five incidents with the longest outages and those that contributed to them.
--worst selects the replication with the most downtime or, for a run that used
importance sampling, an outage of a length expected about once in 1,000 years.`;

async function replay(path: string, options: ReplayArguments): Promise<void> {
  checkOptions(options);
  const { replaySource } = await import("../analysis/replay/source.ts");
  const { JSON_LIMITS, TEXT_LIMITS, select } = await import("../analysis/replay/selection.ts");
  const { fidelityWarning, matchesStoredOutages } = await import("../analysis/replay/fidelity.ts");
  const source = replaySource(path, options.seed, options.variant);
  const { history, isSubstitute, ...found } = await find(source, options);
  const overview = await simulate(source, history, options.arrow);
  const { run } = source;
  const matches = run && !isSubstitute && (await matchesStoredOutages(run, history, overview.outages));
  const warning = run && fidelityWarning(run, matches);
  // What the tables say about this history is not true of one that differs from them.
  const { why = [], within = undefined } = matches === false ? {} : found;
  const service = options.service ?? options.worst;
  const query = {
    ...within,
    ...options,
    // The worst of a service is asked for because of that service.
    service: options.part === undefined && options.incident === undefined ? service : options.service,
    all: options.all ?? false,
  };
  const limits = options.json ? JSON_LIMITS : TEXT_LIMITS;
  const selection = select(source.model, history, overview, query, limits);
  const notes = [
    ...why,
    ...(matches === false ? ["The outages that the run stored are in its outages.arrow."] : []),
    ...(options.arrow ? [`The full timeline was written to ${options.arrow}.`] : []),
  ];
  if (options.json) {
    const { replayJson } = await import("../report/json/replay.ts");
    process.stdout.write(jsonText(replayJson(source, selection, version(), { matches, warning })));
    return;
  }
  const { replayText } = await import("../report/views/replay.ts");
  process.stdout.write(replayText(source.model, selection, { warning, notes }, appearanceOf(process.stdout)));
}

function checkOptions({ replication, branch, worst, from, to }: ReplayArguments): void {
  if (replication === undefined && worst === undefined) {
    throw new UsageError("no replication is selected; specify --replication NUMBER or --worst SERVICE");
  }
  if (replication !== undefined && worst !== undefined) {
    throw new UsageError("--replication and --worst cannot be combined; specify only one of them");
  }
  if (branch !== undefined && replication === undefined) {
    throw new UsageError("--branch requires --replication; specify both instead of --worst");
  }
  if (from !== undefined && to !== undefined && from > to)
    throw new UsageError("--from is later than --to; swap the two times");
}

/** What is to be told, and a sentence why it is that. */
interface Found {
  readonly history: History;
  readonly why: readonly string[];
  /** Of it only what happened then, s. */
  readonly within?: { readonly from: number; readonly to: number };
  /** True if the installed engine does not find the stored branch, so that `history` is its replication. */
  readonly isSubstitute?: boolean;
}

async function find(source: ReplaySource, options: ReplayArguments): Promise<Found> {
  const { worst, replication = 0, branch } = options;
  if (worst === undefined) return { history: await historyAskedFor(source, replication, branch), why: [] };
  const { checkService } = await import("../analysis/replay/selection.ts");
  checkService(source.model, worst);
  return source.run?.plan === undefined
    ? worstReplication(source, worst, options)
    : worstBranch(source.run, worst);
}

async function historyAskedFor(
  { run, seed }: ReplaySource,
  replication: number,
  branch: number | undefined,
): Promise<History> {
  if (branch === undefined) return { seed, replication };
  if (run?.plan === undefined) {
    throw new UsageError(
      "--branch requires a run that used importance sampling; specify the results folder of such a run, or omit --branch",
    );
  }
  const { historyOf } = await import("../analysis/replay/history.ts");
  const history = historyOf(run, replication, branch);
  if (history !== undefined) return history;
  const { engineNotice } = await import("../storage/provenance.ts");
  const notice = engineNotice(run.provenance);
  throw new UsageError(
    notice === undefined
      ? `replication ${replication} has no branch ${branch}; the column branch of outages.arrow lists the branches that had outages`
      : `the installed engine finds no branch ${branch} in replication ${replication}. ${notice}`,
  );
}

/** Looks it up in the tables of a run, or runs the replications that the scenario asks for. */
async function worstReplication(
  { model, seed, replications, run }: ReplaySource,
  service: string,
  { quiet }: ReplayArguments,
): Promise<Found> {
  const { worstOfModel, worstOfTable } = await import("../analysis/replay/worst.ts");
  const { replication, downtime, of } =
    run === undefined
      ? await withProgress(quiet, (show) =>
          worstOfModel(model, seed, replications, service, availableParallelism(), show),
        )
      : await worstOfTable(run, service);
  if (replication === undefined) throw neverDown(service, of);
  const why = `Of ${formatCount(of)} replications (seed ${seed}), this one has the most downtime for ${service}: ${formatDuration(downtime)}.`;
  return { history: { seed, replication }, why: [why] };
}

/** Where failures were forced: the outage to reckon with. */
async function worstBranch(run: StoredRun, service: string): Promise<Found> {
  const { worstOutage } = await import("../analysis/replay/worst-outage.ts");
  const worst = await worstOutage(run, service);
  if (worst === undefined) throw neverDown(service, run.finished);
  const { replication, branch, start, duration, apart } = worst;
  const { historyOf } = await import("../analysis/replay/history.ts");
  const history = historyOf(run, replication, branch);
  if (history === undefined) return { history: { seed: run.seed, replication }, why: [], isSubstitute: true };
  const why = [howSeldom(service, duration, apart)];
  // A replication has other outages, for which branches may stand.
  return branch === undefined
    ? { history, why, within: { from: start, to: start + duration } }
    : { history, why };
}

function neverDown(service: string, replications: number): UsageError {
  return new UsageError(
    `${service} had no outage in ${formatCount(replications)} replications; use --replication NUMBER to replay one of them`,
  );
}

/** Simulates the replication for what it came to, and writes its timeline on the way if it is to be written. */
async function simulate(
  { model, scenario }: ReplaySource,
  history: History,
  arrow: string | undefined,
): Promise<ReplayOverview> {
  const { overviewOf } = await import("../analysis/replay/replay.ts");
  if (arrow === undefined) return overviewOf(model, history);
  const { writeTimeline } = await import("../analysis/replay/timeline-file.ts");
  const metadata = { scenario: scenario.name, scenario_hash: scenario.sha256, version: version() };
  return writeTimeline(arrow, model, history, metadata);
}
