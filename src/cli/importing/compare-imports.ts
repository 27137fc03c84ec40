/**
 * Lists the changes since the last import and estimates their effect on downtime, by simulating the same
 * scenario with both inventories under common random numbers.
 */

import {
  describeDowntimeRegressions,
  withSimultaneousIntervals,
} from "../../analysis/compare/expected-changes.ts";
import {
  changesBetweenImports,
  type ImportSnapshot,
  newSinglePointMessages,
  onlyStartingHostsBecameKnown,
} from "../../import/changes.ts";
import { describeLostMembers } from "../../import/lost-members.ts";
import type { ImportComparison } from "../../report/views/import.ts";
import type { SamplingMethod } from "../../runner/method.ts";
import { defaultWorkerCount } from "../../runner/pool/default-workers.ts";
import { version } from "../../version.ts";
import { simulateScenarioVersions } from "../running/versions.ts";

export interface ImportComparisonArguments {
  /** The allowed increase in a service's expected downtime, in seconds per year. */
  readonly tolerate: number;
  readonly replications?: number;
  readonly method: SamplingMethod;
  readonly seed: string;
  readonly workers?: number;
  readonly quiet?: boolean;
}

const CONFIDENCE = 0.95;

/**
 * Compares the previous import with the new one. If the simulation is interrupted, sets the exit code and
 * returns undefined. Changes to the services and quorums in `exempt` are listed, but do not fail the
 * comparison.
 */
export async function compareImports(
  before: ImportSnapshot,
  now: ImportSnapshot,
  estate: ImportSnapshot,
  options: ImportComparisonArguments,
  exempt: ReadonlySet<string> = new Set(),
): Promise<ImportComparison | undefined> {
  const { seed, method, replications, workers = defaultWorkerCount(), tolerate } = options;
  const lost = describeLostMembers(before, now, estate);
  const changes = changesBetweenImports(
    before,
    now,
    lost.map((clause) => `The service ${clause}.`),
  );
  if (changes.length === 0) return { changes: [], differences: [], failures: [] };
  const outcome = await simulateScenarioVersions(
    [before, now],
    { seed, method, replications, workers, confidence: CONFIDENCE, migrations: false, version: version() },
    options,
  );
  if (outcome.interrupted) return undefined;
  const differences = withSimultaneousIntervals(
    outcome.differences.filter(({ metric }) => metric === "downtime_per_year"),
    [before.model, now.model],
  );
  const losses = describeDowntimeRegressions(
    differences.filter(({ service }) => !exempt.has(service)),
    tolerate,
  );
  return {
    changes: changes.map(({ text }) => text),
    differences,
    // An estate from an earlier release does not record which host each VM runs on. If that information is
    // the only difference, the site has not changed, so report no failures.
    failures: onlyStartingHostsBecameKnown(changes, before.model, now.model)
      ? []
      : [...lost, ...newSinglePointMessages(before.model, now.model, exempt), ...losses],
  };
}
