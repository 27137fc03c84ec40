/** A run read back from its folder: what ran, exactly, and the model it ran, compiled again. */
import { join } from "node:path";
import { z } from "zod";
import type { BranchPlan } from "../engine/rare-events/plan.ts";
import type { Model } from "../model/model.ts";
import { compile, type FileTexts, parseScenario, type Resolved, scenarioHash } from "../scenario/index.ts";
import { checked, checksumsIn, readJson } from "../storage/folder/checksums.ts";
import { textOfFile } from "../storage/folder/entries.ts";
import { runsBesideEachOther } from "../storage/folder/runs.ts";
import { PROVENANCE, type Provenance, readableProvenance } from "../storage/provenance.ts";
import { ResultsError } from "../storage/results-error.ts";
import { BRANCHES_FILE, FILES_FILE, RUN_FILE, SCENARIO_FILE } from "../storage/run-folder.ts";

/** What is needed of run.json. */
const RUN = PROVENANCE.extend({
  version: z.literal(1),
  command: z.literal("run"),
  scenario: z.object({
    name: z.string(),
    sha256: z.string(),
    variant: z.string().optional(),
    changes: z.record(z.string(), z.unknown()).default({}),
  }),
  seed: z.string(),
  replications: z.object({ finished: z.int().positive() }),
  failures: z.literal("forced").optional(),
});

/** Texts of files by their names. */
const FILES = z.record(z.string(), z.string());

const BRANCHES = z.object({
  classes: z.array(z.string()),
  frequencies: z.array(z.number()).transform((all) => Float64Array.from(all)),
});

export interface StoredRun {
  readonly folder: string;
  readonly resolved: Resolved;
  readonly model: Model;
  readonly seed: string;
  /** The build that made it. `resolved` and `model` are compiled by the installed one. */
  readonly provenance: Provenance;
  /** Replications in it. */
  readonly finished: number;
  /** By which branches left its histories; undefined when failures were left as they come. */
  readonly plan: BranchPlan | undefined;
}

/** What says what another command than `run` left in a folder. */
const OTHER = z.object({
  command: z.string(),
  variants: z.array(z.object({ folder: z.string() })).optional(),
});

/** Reads a run's folder. ResultsError for what is no run or was changed, ScenarioError for a scenario that is not right. */
export function readStoredRun(folder: string): StoredRun {
  const run = readRun(folder);
  const provenance = readableProvenance(run, join(folder, RUN_FILE));
  const { text, files } = readStoredScenario(folder, run.scenario.sha256);
  // The copy in the folder has another file name than the scenario had.
  const { name, changes, variant } = run.scenario;
  const resolved = parseScenario(text, join(folder, SCENARIO_FILE), { ...changes, name }, files, variant);
  const { seed, failures } = run;
  const { finished } = run.replications;
  const plan = failures && readJson(checked(folder, BRANCHES_FILE), BRANCHES);
  return { folder, resolved, model: compile(resolved), seed, provenance, finished, plan };
}

/** The text of a run's scenario, and of the files that it names. */
export interface StoredScenario {
  readonly text: string;
  readonly files: FileTexts;
}

/** Reads them without compiling the scenario. Throws a ResultsError unless they have the hash `sha256` from run.json. */
export function readStoredScenario(folder: string, sha256: string): StoredScenario {
  const file = join(folder, SCENARIO_FILE);
  const text = textOfFile(file);
  const files = checksumsIn(folder).has(FILES_FILE) ? readJson(checked(folder, FILES_FILE), FILES) : {};
  if (scenarioHash(text, files) !== sha256) {
    throw new ResultsError(
      `${file} does not match the scenario hash in ${RUN_FILE} (it was modified, or belongs to another run); restore it, or repeat the run`,
    );
  }
  return { text, files };
}

function readRun(folder: string): z.infer<typeof RUN> {
  const beside = runsBesideEachOther(folder);
  if (beside !== undefined)
    throw new ResultsError(
      `${folder} contains several runs; specify one, such as ${join(folder, beside[0])}`,
    );
  const file = checked(folder, RUN_FILE);
  const other = OTHER.safeParse(readJson(file, z.unknown()));
  if (other.success && other.data.command === "compare") {
    const variants = (other.data.variants ?? []).map((variant) => join(folder, variant.folder));
    throw new ResultsError(
      `${folder} contains a comparison; specify one of its variants: ${variants.join(", ")}`,
    );
  }
  if (other.success && other.data.command !== "run") {
    throw new ResultsError(
      `${folder} contains the results of quorate ${other.data.command}; specify the results folder of a run`,
    );
  }
  return readJson(file, RUN);
}
