/** Determines the initial state of the `quorate play` page from a scenario file or a results folder. */

import { basename } from "node:path";
import { withOverridesInText } from "../../analysis/interactive/edited-text.ts";
import { fidelityWarning, matchesStoredOutages } from "../../analysis/replay/fidelity.ts";
import { firstReplicationWithOutage } from "../../analysis/replay/first-with-outage.ts";
import { readReplaySource } from "../../analysis/replay/source.ts";
import { readManifest } from "../../metrics/estimates/read-manifest.ts";
import type { Model } from "../../model/model.ts";
import type { InitialView } from "../../playground/contents.ts";
import { SLOWDOWN_LEAD_SECONDS } from "../../report/timeline/time-scale.ts";
import { simulateReplayOverview } from "../../runner/replay/replay.ts";
import {
  type WorstSamplePath,
  worstCaseServiceName,
  worstSamplePath,
} from "../../runner/replay/worst-case.ts";
import { readResult } from "../../runner/stored/read-result.ts";
import type { StoredRun } from "../../runner/stored/stored-run.ts";
import { compile, scenarioNameOf } from "../../scenario/index.ts";
import { parseVariant } from "../../scenario/load/single-variant.ts";
import { SCENARIO_FILE } from "../../storage/run-folder.ts";
import { formatCount, formatDuration } from "../../text/format/format.ts";
import { returnPeriodText } from "../../text/format/return-period.ts";
import { UsageError } from "../../usage-error.ts";
import { caveatsAndGaps } from "../../warnings/caveats.ts";
import type { Warning } from "../../warnings/warning.ts";

export interface PlayStartOptions {
  /** The simulated time at which the page opens, in seconds. */
  readonly at?: number;
  readonly replication?: number;
  readonly seed?: string;
  readonly variant?: string;
}

/**
 * Returns the model at `path`, and the replication and time at which the `quorate play` page opens. Rejects
 * if `path` cannot be read. Rejects with a UsageError if the options do not apply to that input.
 */
export async function readPlayStart(
  path: string,
  options: PlayStartOptions,
): Promise<{ model: Model; opening: InitialView; caveats: Warning[] }> {
  const { scenario, seed, run } = readReplaySource(path, options.seed);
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
  const { worst, warning } = run === undefined ? {} : await selectFromRun(run, options.replication);
  const mayChooseReplication = run === undefined && options.at === undefined;
  const replication =
    options.replication ??
    (mayChooseReplication ? firstReplicationWithOutage(model, seed) : worst?.replication) ??
    0;
  const { overrides, files, variant } = resolved;
  // The generated HTML page may be shared, so it must not reveal the path of the scenario file.
  const fileName = run === undefined ? basename(path) : SCENARIO_FILE;
  const ownName = scenarioNameOf(fileName);
  const written = { text: scenario.text, fileName, ownName, overrides, files, variant };
  const merged = withOverridesInText(written);
  const opening = {
    name: model.name,
    written,
    ...(merged !== written && { merged: { text: merged.text, overrides: merged.overrides } }),
    history: { seed, replication, branch: worst?.branch },
    at: options.at ?? Math.max(0, (worst?.longest.start ?? 0) - SLOWDOWN_LEAD_SECONDS),
    why: worst && whyWorst(worst),
    warning,
  };
  return { model, opening, caveats: caveatsAndGaps(resolved, model) };
}

/**
 * Finds the worst replication or branch of a stored run, unless the user chose a `replication`. Also returns
 * a warning if the installed simulation engine may not reproduce the stored results.
 */
async function selectFromRun(
  run: StoredRun,
  replication: number | undefined,
): Promise<{ readonly worst?: WorstSamplePath; readonly warning?: string }> {
  const service = replication === undefined ? await watchedIn(run.folder) : undefined;
  const worst = service === undefined ? undefined : await worstSamplePath(run, service);
  if (service !== undefined && worst === undefined) return { warning: fidelityWarning(run, false) };
  const samplePath = worst ?? { seed: run.seed, replication: replication ?? 0 };
  const { outages } = worst?.overview ?? simulateReplayOverview(run.model, samplePath);
  return { worst, warning: fidelityWarning(run, await matchesStoredOutages(run, samplePath, outages)) };
}

async function watchedIn(folder: string): Promise<string | undefined> {
  const manifest = readManifest(folder);
  return manifest.kind === "run"
    ? worstCaseServiceName((await readResult(folder, manifest.run)).result)
    : undefined;
}

function whyWorst({ service, longest, apart, of }: WorstSamplePath): string {
  return apart === undefined
    ? `Of ${formatCount(of)} replications, this one has the most downtime for ${service}.`
    : returnPeriodText(service, longest.duration, apart);
}
