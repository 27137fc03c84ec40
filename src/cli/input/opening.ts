/** What the page of `quorate play` opens with, from a scenario file or a run's folder. */
import { basename } from "node:path";
import { fidelityWarning, matchesStoredOutages } from "../../analysis/replay/fidelity.ts";
import { firstWithOutage } from "../../analysis/replay/first-with-outage.ts";
import { overviewOf } from "../../analysis/replay/replay.ts";
import { replaySource } from "../../analysis/replay/source.ts";
import { type WorstHistory, watchedService, worstHistory } from "../../analysis/replay/worst-history.ts";
import { readResult } from "../../metrics/estimates/read.ts";
import { readManifest } from "../../metrics/estimates/read-manifest.ts";
import type { Model } from "../../model/model.ts";
import type { Opening } from "../../playground/contents.ts";
import { howSeldom } from "../../report/how-seldom.ts";
import { LEAD } from "../../report/timeline/film.ts";
import type { StoredRun } from "../../runner/stored-run.ts";
import { compile, ownNameOf } from "../../scenario/index.ts";
import { parseVariant } from "../../scenario/load/one-variant.ts";
import { SCENARIO_FILE } from "../../storage/run-folder.ts";
import { formatCount, formatDuration } from "../../text/format/format.ts";
import { UsageError } from "../../usage-error.ts";

export interface OpeningOptions {
  /** s */
  readonly at?: number;
  readonly replication?: number;
  readonly seed?: string;
  readonly variant?: string;
}

/** Rejects as `replaySource` throws, and with a UsageError for options that do not fit what was read. */
export async function readOpening(
  path: string,
  options: OpeningOptions,
): Promise<{ model: Model; opening: Opening }> {
  const { scenario, seed, run } = replaySource(path, options.seed);
  if (run !== undefined && options.variant !== undefined)
    throw new UsageError(
      `--variant requires a scenario file, but ${path} is a results folder; omit --variant`,
    );
  const resolved = run?.resolved ?? parseVariant(scenario.text, path, options.variant);
  const model = run?.model ?? compile(resolved);
  if (options.at !== undefined && options.at > model.horizon) {
    throw new UsageError(
      `--at is ${formatDuration(options.at)}, but a replication ends after ${formatDuration(model.horizon)}; specify an earlier time`,
    );
  }
  const { worst, warning } = run === undefined ? {} : await historyInRun(run, options.replication);
  const isFree = run === undefined && options.at === undefined;
  const replication =
    options.replication ?? (isFree ? firstWithOutage(model, seed) : worst?.replication) ?? 0;
  const { overrides, files, variant } = resolved;
  // The page is sent around: it does not say where the file was.
  const fileName = run === undefined ? basename(path) : SCENARIO_FILE;
  const opening = {
    name: model.name,
    written: { text: scenario.text, fileName, ownName: ownNameOf(fileName), overrides, files, variant },
    history: { seed, replication, branch: worst?.branch },
    at: options.at ?? Math.max(0, (worst?.longest.start ?? 0) - LEAD),
    why: worst && whyWorst(worst),
    warning,
  };
  return { model, opening };
}

/** Finds the worst history unless a `replication` is asked for, and warns if the installed engine may simulate another one. */
async function historyInRun(
  run: StoredRun,
  replication: number | undefined,
): Promise<{ readonly worst?: WorstHistory; readonly warning?: string }> {
  const service = replication === undefined ? await watchedIn(run.folder) : undefined;
  const worst = service === undefined ? undefined : await worstHistory(run, service);
  if (service !== undefined && worst === undefined) return { warning: fidelityWarning(run, false) };
  const history = worst ?? { seed: run.seed, replication: replication ?? 0 };
  const { outages } = worst?.overview ?? overviewOf(run.model, history);
  return { worst, warning: fidelityWarning(run, await matchesStoredOutages(run, history, outages)) };
}

async function watchedIn(folder: string): Promise<string | undefined> {
  const manifest = readManifest(folder);
  return manifest.kind === "run"
    ? watchedService((await readResult(folder, manifest.run)).result)
    : undefined;
}

function whyWorst({ service, longest, apart, of }: WorstHistory): string {
  return apart === undefined
    ? `Of ${formatCount(of)} replications, this one has the most downtime for ${service}.`
    : howSeldom(service, longest.duration, apart);
}
