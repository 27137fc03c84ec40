/** request.json: what a command was asked for, which is all it takes to do it again, or to go on with it. */
import { join } from "node:path";
import { z } from "zod";
import { checked, readJson, sha256 } from "../../results/folder/checksums.ts";
import { isFolder, isThere } from "../../results/folder/entries.ts";
import { ResultsError } from "../../results/results-error.ts";
import { REQUEST_FILE, RUN_FILE, UNFINISHED } from "../../results/run-folder.ts";
import { SCENARIO } from "../result/manifest.ts";
import { POINTS_MAX } from "../sweep/outcome.ts";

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

const REQUEST = z.object({
  quorate: z.string().max(40),
  command: z.enum(["run", "compare", "sweep"]),
  scenarios: z.array(SCENARIO.extend({ text: z.string(), files: z.record(z.string(), z.string()) })).min(1),
  sweep: SWEEP.optional(),
  seed: z.string().max(200),
  method: z.enum(["forced", "plain"]),
  migrations: z.boolean(),
  confidence: SHARE,
  replications: z.union([COUNT, z.object({ precision: z.number().positive(), maximum: COUNT })]).optional(),
});

export type Request = z.infer<typeof REQUEST>;
export type SweepAsked = z.infer<typeof SWEEP>;

/** Requests of one key have the same histories, however many of them each asks for. */
export function keyOf({ quorate, command, scenarios, sweep, seed, method, migrations }: Request): string {
  const designs = scenarios.map(({ name, variant, changes, text, files }) => [
    name,
    variant,
    changes,
    text,
    files,
  ]);
  return sha256([
    JSON.stringify([quorate, command, designs, sweep?.set, sweep?.plan, seed, method, migrations]),
  ]).slice(0, 16);
}

/** That of the run under way in a folder, or else of its result. ResultsError if there is neither, or it is damaged. */
export function requestIn(folder: string): Request {
  const underWay = join(folder, UNFINISHED, REQUEST_FILE);
  if (isFolder(join(folder, UNFINISHED)) && isThere(underWay)) return readUnderWay(underWay);
  if (isThere(join(folder, REQUEST_FILE))) return readJson(checked(folder, REQUEST_FILE), REQUEST);
  throw new ResultsError(
    `${folder} holds nothing to go on with (no ${REQUEST_FILE}); name the folder that run, compare or sweep wrote to`,
  );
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

/** Replications of each design in the result of a folder, if that is of this key. ResultsError if it is damaged. */
export function replicationsHad(folder: string, key: string): number | undefined {
  if (![RUN_FILE, REQUEST_FILE].every((name) => isThere(join(folder, name)))) return undefined;
  if (keyOf(readJson(checked(folder, REQUEST_FILE), REQUEST)) !== key) return undefined;
  const { interrupted, replications } = readJson(checked(folder, RUN_FILE), SIZE);
  if (replications.per_point === undefined) return replications.finished;
  return interrupted ? 0 : replications.per_point;
}
