/**
 * Defines the answers of `whatif`, which are also its JSON output. Components are named as in the imported
 * exports.
 */

export type WhatIfVerdict = "safe" | "unsafe" | "unknown";

/** One consequence of a question, such as a blocked drain or an outage. */
export interface WhatIfFinding {
  /**
   * The first four kinds make a verdict unsafe, unless the finding is accepted.
   * - `blocked`: the subject blocks a drain.
   * - `stranded`: a pod or VM has nowhere to run, or is not replaced.
   * - `interrupted`: a service or VM goes down.
   * - `erased`: a store loses data that is on no persistent volume.
   * - `exposed`: redundancy is missing afterward.
   * - `noted`: anything else that the user should know.
   */
  readonly kind: "blocked" | "stranded" | "interrupted" | "erased" | "exposed" | "noted";
  readonly subject: string;
  /** The finding described in a complete sentence, for display to the user. */
  readonly text: string;
  /**
   * The median downtime of an interruption over all random seeds, in seconds. It is null if the interruption
   * lasts until the simulation ends.
   */
  readonly down_s?: number | null;
  /**
   * The longest downtime of an interruption with any random seed, in seconds. `tolerate` must cover it to
   * accept the finding.
   */
  readonly down_max_s?: number | null;
  /** The interrupted service that is the likely cause of this interruption. */
  readonly through?: string;
  /**
   * The workload of the pods that the finding is about. If the finding may apply to several of the workload's
   * pods, the workload is also the finding's `subject`.
   */
  readonly workload?: string;
  /**
   * True if the loss of redundancy remains after the question's steps, instead of ending when a reboot
   * completes.
   */
  readonly lasts?: boolean;
  /** True if `tolerate`, `ignore` or `force` accepts the finding. */
  readonly accepted?: true;
  /**
   * True if the finding appears only in a forced drain, because pods without a controller block the normal
   * drain first.
   */
  readonly after_force?: true;
  /** The step of a rolling reboot in which the finding occurs, counted from 1. */
  readonly step?: number;
  /** True if the finding occurs with only some of the random seeds. */
  readonly sometimes?: boolean;
  /** The names of the checks that led to the finding. */
  readonly checks?: readonly string[];
}

/**
 * A condition that a platform checks before it allows a migration, a restart or maintenance mode, and the
 * result of checking it.
 */
export interface WhatIfCheck {
  readonly platform: string;
  readonly name: string;
  /** What the check is about, such as "CD drives". */
  readonly topic: string;
  /** A sentence that states what must be true for the check to pass. */
  readonly requires: string;
  /** The sheet, column or command whose exported data the check needs. */
  readonly input: string;
  /**
   * The result of the check. The answer has a finding for a failed check, and an entry in `unknowns` for an
   * undecided one.
   */
  readonly result: "passed" | "failed" | "undecided" | "no input";
}

/** The kinds of finding that make a verdict unsafe, the gravest first. */
export const UNSAFE_FINDING_KINDS: readonly WhatIfFinding["kind"][] = [
  "blocked",
  "erased",
  "interrupted",
  "stranded",
];

/**
 * The number of ready pods of one workload before, during and after the simulated drain, failure or reboot.
 */
export interface WhatIfWorkload {
  readonly namespace: string;
  readonly name: string;
  readonly ready_before: number;
  /** The minimum number of ready pods at any moment, in the worst seed. */
  readonly ready_min: number;
  readonly ready_end: number;
}

/** The options that say which harms the user accepts, so that they do not make a verdict unsafe. */
export interface WhatIfAcceptance {
  /** The longest interruption that is accepted, in seconds. */
  readonly tolerate?: number;
  /** The namespaces, workloads or VMs to which the user accepts harm. In a name, `*` matches any text. */
  readonly ignore?: readonly string[];
  /** Lets a drain delete pods that have no controller. */
  readonly force?: boolean;
}

/** The fields that every answer has, whatever the question. They describe the site and the options. */
export interface WhatIfContext {
  /** Sentences that list what was already broken or out of service in the exports. */
  readonly already: readonly string[];
  /**
   * The checks of the platforms that the question involves. In a table of answers, each check has its worst
   * result in any row.
   */
  readonly checks?: readonly WhatIfCheck[];
  /**
   * Sentences that list further reasons why a platform may refuse an operation. quorate cannot check them,
   * because no supported export has the data.
   */
  readonly limits?: readonly string[];
  /** The schedulers, controllers and APIs that moves need, and that the exports do not show. */
  readonly assumed_working?: readonly string[];
  /** Clauses that state what no export shows. A safe verdict holds only if they are true. */
  readonly premises?: readonly string[];
  /** A sentence for each pattern of `ignore` that matches nothing. */
  readonly warnings?: readonly string[];
  /**
   * The newest timestamp in the exported Kubernetes objects, which is a lower bound on the time of the
   * export.
   */
  readonly exported_at?: string;
  /**
   * The assumed duration of a reboot in seconds, for VMs and for other machines. Each is present only if such
   * a machine is rebooted.
   */
  readonly reboot_s?: { readonly vm?: number; readonly machine?: number };
}

/** One step of a roll (a rolling reboot), in which the nodes or hosts in `names` are rebooted together. */
export interface WhatIfStep extends Pick<WhatIfAnswer, "verdict" | "findings" | "workloads" | "unknowns"> {
  readonly names: readonly string[];
  /** The seconds until all pods and VMs run again, or null if a drain may not finish. */
  readonly duration_s: number | null;
}

export interface WhatIfRoll {
  readonly parallel: number;
  /** The steps of the roll, up to the first one that is blocked with every seed. */
  readonly steps: readonly WhatIfStep[];
  /** The nodes or hosts that are never rebooted, because an earlier step is blocked. */
  readonly unreached: readonly string[];
  /** The sum of the steps' durations, or null if the roll may not finish. */
  readonly duration_s: number | null;
  /** The largest tested `parallel` for which the roll is safe, or null if there is none. */
  readonly largest_parallel: number | null;
  /**
   * The values of `parallel` that were tested. The search goes downward and stops at the first safe value.
   */
  readonly tested_parallel: readonly number[];
  /** False if some values above `largest_parallel` were not tested. */
  readonly tested_all: boolean;
}

export interface WhatIfAnswer extends WhatIfContext {
  readonly verdict: WhatIfVerdict;
  /**
   * The result of each drain. `finishes` is true only if the drain finishes with every seed, and `duration_s`
   * is null otherwise.
   */
  readonly drains: readonly {
    readonly name: string;
    readonly finishes: boolean;
    readonly sometimes: boolean;
    readonly duration_s: number | null;
    /** True if the exports do not settle whether the drain is blocked. */
    readonly undecided?: boolean;
    /** True if the drain waits until someone migrates VMs by hand. The duration excludes that wait. */
    readonly manual?: boolean;
  }[];
  readonly failures: readonly string[];
  readonly findings: readonly WhatIfFinding[];
  /** The workloads that have a pod on a drained node, or that lose a pod. */
  readonly workloads: readonly WhatIfWorkload[];
  /** The gaps in the input that could change the verdict, as sentences. */
  readonly unknowns: readonly string[];
  readonly seeds: number;
  /** The names of the rebooted targets. Each is drained first, so it also appears in `drains`. */
  readonly reboots?: readonly string[];
  /** The steps of a roll. The other fields of the answer then combine all steps. */
  readonly roll?: WhatIfRoll;
  /** The options that would make the verdict safe, if added to those of a question without unknowns. */
  readonly safe_with?: WhatIfAcceptance;
  /**
   * Sentences that name the exports needed to resolve the `unknowns`. They are given only if there is no
   * `safe_with`.
   */
  readonly next_steps?: readonly string[];
}

/**
 * The answers for draining, failing and rebooting each node, host and location. The `WhatIfContext` fields
 * are given once for the table, and are empty or absent in each row's answers.
 */
export interface WhatIfTable extends WhatIfContext {
  /** One row for each node, host and location, worst first. */
  readonly rows: readonly {
    readonly name: string;
    readonly kind: string;
    readonly drain: WhatIfAnswer;
    readonly failure: WhatIfAnswer;
    readonly reboot?: WhatIfAnswer;
  }[];
}

export function isUnsafeFinding({ kind, accepted }: WhatIfFinding): boolean {
  return UNSAFE_FINDING_KINDS.includes(kind) && !accepted;
}

/** Creates a finding whose text is `subject` followed by `messageSuffix`. */
export function createFinding(
  kind: WhatIfFinding["kind"],
  subject: string,
  messageSuffix: string,
  checks: readonly string[] = [],
): WhatIfFinding {
  return { kind, subject, text: `${subject} ${messageSuffix}.`, ...(checks.length > 0 && { checks }) };
}
