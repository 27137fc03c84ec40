/** The library's counterpart of `quorate whatif`. */

import type { WhatIfAnswer, WhatIfTable } from "../analysis/whatif/answer.ts";
import { answerRollingReboot } from "../analysis/whatif/roll.ts";
import type { LiveSite, QuestionTarget } from "../analysis/whatif/site.ts";
import { targetNamed } from "../analysis/whatif/targets.ts";
import { withWaivers } from "../analysis/whatif/waivers.ts";
import { answerQuestion, buildWhatIfTable, type WhatIfAnswerOptions } from "../analysis/whatif/whatif.ts";
import { selectedMachines } from "../import/live-state/selection.ts";
import { readLiveSite } from "../import/live-state/site.ts";
import { parseNumberWithUnit } from "../text/units.ts";
import { UsageError } from "../usage-error.ts";

/** The options that `whatif` and `whatifTable` share. */
export interface WhatIfTableOptions {
  /** If true, the verdict is unknown when the exports lack the input data of a check. */
  readonly strict?: boolean;
  /** Accepts interruptions up to this length, in seconds or as a duration such as "60s". */
  readonly tolerate?: number | string;
  /** The namespaces, workloads or VMs for which any harm is accepted. `*` matches any text. */
  readonly ignore?: readonly string[];
  /** Lets a drain delete pods that have no controller, as `kubectl drain --force` does. */
  readonly force?: boolean;
}

/** The options of `whatif`: what to drain, reboot, fail or roll, and which harms to accept. */
export interface WhatIfOptions extends WhatIfTableOptions {
  /** The real names of the nodes, hosts or locations to drain, in order. */
  readonly drain?: readonly string[];
  /**
   * The real names of the nodes, hosts or locations to reboot together after the drains. Each is drained,
   * switched off and brought back.
   */
  readonly reboot?: readonly string[];
  /** The real names of the nodes, hosts, domains or datastores that fail together, after the drains. */
  readonly fail?: readonly string[];
  /** Names, wildcards, locations or label selectors of the machines to reboot one after another. */
  readonly roll?: readonly string[] | string;
  /** The number of machines in each step of a roll. The default is 1. */
  readonly parallel?: number;
  /** Called with the progress while a roll is simulated. */
  readonly onProgress?: (done: number, of: number) => void;
}

/**
 * Predicts what happens if components of a site are drained, rebooted or fail now. `files` are the exports
 * that describe the site.
 */
export async function whatif(files: readonly string[], options: WhatIfOptions): Promise<WhatIfAnswer> {
  const { drain = [], reboot = [], fail = [], roll, parallel, onProgress } = options;
  const named = drain.length + reboot.length + fail.length;
  if (named === 0 && roll === undefined)
    throw new UsageError(
      "the question names nothing; specify drain, reboot, fail or roll, or call whatifTable",
    );
  if (named > 0 && roll !== undefined)
    throw new UsageError("a roll cannot be combined with a drain, a reboot or a failure; ask separately");
  if (parallel !== undefined && roll === undefined)
    throw new UsageError("parallel applies only to a roll; add one, or leave it out");
  if (parallel !== undefined && !(Number.isInteger(parallel) && parallel > 0))
    throw new RangeError("parallel must be a whole number of at least 1");
  const settings = answerOptionsOf(options);
  const site = withWaivers(await readLiveSite(files), settings.ignore);
  if (roll !== undefined)
    return answerRollingReboot(site, selectedMachines(site, [roll].flat()), parallel ?? 1, {
      ...settings,
      onProgress,
    });
  const reboots = drainable(site, reboot);
  const question = {
    drains: drainable(site, drain).filter((target) => !reboots.includes(target)),
    failures: targetsNamed(site, fail),
    ...(reboots.length > 0 && { reboots }),
  };
  return answerQuestion(site, question, settings);
}

/**
 * Predicts the effect of a drain, a failure and a reboot for each node, host and location of a site. `files`
 * are the exports that describe the site.
 */
export async function whatifTable(
  files: readonly string[],
  onProgress?: (done: number, of: number) => void,
  options: WhatIfTableOptions = {},
): Promise<WhatIfTable> {
  const settings = answerOptionsOf(options);
  const site = withWaivers(await readLiveSite(files), settings.ignore);
  return buildWhatIfTable(site, { ...settings, onProgress });
}

function answerOptionsOf({ strict, tolerate, ignore = [], force }: WhatIfTableOptions): WhatIfAnswerOptions {
  const parsed =
    typeof tolerate === "string" ? parseNumberWithUnit(tolerate, "duration") : { value: tolerate };
  if ("problem" in parsed) throw new RangeError(`tolerate: ${parsed.problem}`);
  if (parsed.value !== undefined && !(parsed.value >= 0 && parsed.value < Infinity))
    throw new RangeError("tolerate must be a finite number of seconds, and not negative");
  const patterns = [ignore].flat().flatMap((list) => list.split(",").map((pattern) => pattern.trim()));
  return { strict, force, tolerate: parsed.value, ignore: patterns };
}

function targetsNamed(site: LiveSite, names: readonly string[]): QuestionTarget[] {
  return [...new Set(names.map((name) => targetNamed(site, name)))];
}

function drainable(site: LiveSite, names: readonly string[]): QuestionTarget[] {
  const targets = targetsNamed(site, names);
  const empty = targets.find(({ hosts }) => hosts.length === 0);
  if (empty !== undefined)
    throw new UsageError(`${empty.name} is a ${empty.kind}, which cannot be drained; use --fail`);
  return targets;
}
