/** request.json: what a command was asked for, which is all it takes to do it again, or to go on with it. */
import { join } from "node:path";
import { z } from "zod";
import { POINTS_MAX } from "../../analysis/sweep/outcome.ts";
import { SCENARIO } from "../../metrics/estimates/manifest.ts";
import { checked, readJson, sha256 } from "../../storage/folder/checksums.ts";
import { isFolder, isThere } from "../../storage/folder/entries.ts";
import {
  currentProvenance,
  ENGINE_VERSION,
  engineNotice,
  PROVENANCE,
  readableProvenance,
  STORED_FORMAT,
} from "../../storage/provenance.ts";
import { ResultsError } from "../../storage/results-error.ts";
import { REQUEST_FILE, RUN_FILE, UNFINISHED } from "../../storage/run-folder.ts";
import type { RunScenario } from "../scenario.ts";

/** Numbers from a thousand million on are those of pilots. */
const COUNT = z.int().min(1).max(999_999_999);
const SHARE = z.number().gt(0).lt(1);

const SWEEP = z.object({
  /** As written after `--set`. */
  set: z.array(z.string()).readonly(),
  plan: z.union([
    z.object({ kind: z.enum(["grid", "one-at-a-time"]) }),
    z.object({ kind: z.enum(["latin", "morris", "sobol"]), size: z.int().min(1).max(POINTS_MAX) }),
  ]),
  select: z.object({ indifference: z.number().positive().optional() }).optional(),
});

const REQUESTED_SCENARIO = SCENARIO.extend({
  /** The original file name, for the locations of warnings. Releases before 0.3.0 did not store it. */
  file: z.string().optional(),
  text: z.string(),
  files: z.record(z.string(), z.string()),
});

const REQUEST = PROVENANCE.extend({
  command: z.enum(["run", "compare", "sweep"]),
  scenarios: z.array(REQUESTED_SCENARIO).min(1),
  sweep: SWEEP.optional(),
  seed: z.string().max(200),
  method: z.enum(["forced", "plain"]),
  migrations: z.boolean(),
  confidence: SHARE,
  replications: z.union([COUNT, z.object({ precision: z.number().positive(), maximum: COUNT })]).optional(),
});

export type Request = z.infer<typeof REQUEST>;
export type SweepAsked = z.infer<typeof SWEEP>;

/** The fields with which every request of this build begins. */
export function requestHead(
  version: string,
  command: Request["command"],
  scenarios: readonly RunScenario[],
): Pick<Request, "quorate" | "format" | "engine" | "command" | "scenarios"> {
  return {
    ...currentProvenance(version),
    command,
    scenarios: scenarios.map(
      ({ values: _values, defaultRates: _rates, warnings: _warnings, ...scenario }) => scenario,
    ),
  };
}

/** What a request asks to simulate, apart from the number of replications and the build that simulates them. */
function workOf({ command, scenarios, sweep, seed, method, migrations }: Request): unknown[] {
  const designs = scenarios.map(({ name, variant, changes, text, files }) => [
    name,
    variant,
    changes,
    text,
    files,
  ]);
  return [command, designs, sweep?.set, sweep?.plan, seed, method, migrations];
}

export function isSameWork(first: Request, second: Request): boolean {
  return JSON.stringify(workOf(first)) === JSON.stringify(workOf(second));
}

/** Requests with the same key can share their replications. The key begins the name of each part file. */
export function keyOf(request: Request): string {
  // Format 2 had no engine version, and named its parts by the package version.
  const build = request.engine === undefined ? request.quorate : [request.engine, request.format];
  return sha256([JSON.stringify([build, ...workOf(request)])]).slice(0, 16);
}

/** Says why this build cannot reuse the replications of a stored request. Returns undefined if it can. */
export function whyNotReusable(request: Request): string | undefined {
  if (request.engine === ENGINE_VERSION && request.format === STORED_FORMAT) return undefined;
  return engineNotice(request) ?? `This run was stored in an older format by quorate ${request.quorate}.`;
}

/** Returns the request of the unfinished run in a folder, or else that of its result. Throws a ResultsError if there is neither. */
export function requestIn(folder: string): Request {
  const request = unfinishedRequest(folder) ?? finishedRequest(folder);
  if (request !== undefined) return request;
  throw new ResultsError(
    `${folder} contains nothing to resume (${REQUEST_FILE} is missing); specify a folder written by run, compare or sweep`,
  );
}

/** Returns undefined if the folder has no unfinished run. Throws a ResultsError if its request is damaged. */
export function unfinishedRequest(folder: string): Request | undefined {
  const path = join(folder, UNFINISHED, REQUEST_FILE);
  if (!isFolder(join(folder, UNFINISHED)) || !isThere(path)) return undefined;
  const request = readUnderWay(path);
  readableProvenance(request, path);
  return request;
}

function finishedRequest(folder: string): Request | undefined {
  if (!isThere(join(folder, REQUEST_FILE))) return undefined;
  const path = checked(folder, REQUEST_FILE);
  const request = readJson(path, REQUEST);
  readableProvenance(request, path);
  return request;
}

/** No list of checksums has it yet, so it brings its own. */
export function withChecksum(request: Request) {
  return { request, sha256: sha256([JSON.stringify(request)]) };
}

function readUnderWay(path: string): Request {
  const whole = z
    .object({ request: z.unknown(), sha256: z.string() })
    .refine(({ request, sha256: checksum }) => sha256([JSON.stringify(request)]) === checksum);
  return readJson(path, whole.transform(({ request }) => request).pipe(REQUEST));
}

const SIZE = z.object({
  interrupted: z.boolean(),
  replications: z.object({ finished: z.int().nonnegative(), per_point: COUNT.optional() }),
});

/** The result that a folder holds. */
export interface EarlierResult {
  readonly request: Request;
  /** The replications of each design. */
  readonly replications: number;
}

/** Returns undefined if the folder has no result with a request. Throws a ResultsError if it is damaged. */
export function earlierResultIn(folder: string): EarlierResult | undefined {
  const request = isThere(join(folder, RUN_FILE)) ? finishedRequest(folder) : undefined;
  if (request === undefined) return undefined;
  const { interrupted, replications } = readJson(checked(folder, RUN_FILE), SIZE);
  if (replications.per_point === undefined) return { request, replications: replications.finished };
  return { request, replications: interrupted ? 0 : replications.per_point };
}
