/**
 * The types for a platform's table of checks. A check is one of the vendor's reasons to refuse a live
 * migration, a restart or maintenance mode. `whatif` reports for each check whether it passed, failed or
 * lacked its input data.
 */

/**
 * How the yearly simulation of an imported scenario treats a check:
 * - "obeyed": it concerns a lasting property, which the simulation obeys.
 * - "momentary": it concerns the state at export time, which only `whatif` applies.
 * - `{ gap }`: the simulation ignores it, and the import reports the gap with that public name.
 * - "gaps": the import reports each kind of fault as a gap of its own.
 */
export type PlatformCheckTreatment = "obeyed" | "momentary" | "gaps" | { readonly gap: string };

/**
 * The treatment of a check that only `whatif` applies. The import lists the affected VMs under the gap
 * "unsimulated-checks".
 */
export const WHATIF_ONLY_TREATMENT: PlatformCheckTreatment = { gap: "unsimulated-checks" };

export interface PlatformCheckDefinition {
  /** What the check is about, as a short noun phrase such as "CD drives". */
  readonly topic: string;
  /** The condition that must hold for the check to pass, as a sentence. */
  readonly requires: string;
  /** The sheet, column or command that supplies the input. It is short, because a footer lists several. */
  readonly input: string;
  /** The vendor's name for the refusal, or where the vendor describes it. */
  readonly source: string;
  /** How the yearly simulation treats the check. It is set for every check of a hypervisor platform. */
  readonly simulation?: PlatformCheckTreatment;
  /** True if the check applies only to drains, and cannot change the outcome of a failure. */
  readonly isDrainOnly?: boolean;
}

export interface PlatformCheckTable {
  /** The name of the platform in messages. */
  readonly title: string;
  /** The checks by their public names, which must never change. Every table has `inventory`. */
  readonly checks: Readonly<Record<string, PlatformCheckDefinition>>;
  /**
   * The vendor's other reasons to refuse, as noun phrases. They cannot be checked, because no supported
   * export has the data.
   */
  readonly unseen: readonly string[];
  /**
   * A sentence that explains why a VM must be restarted by hand after its host fails. It is used if the whole
   * cluster has no automatic restart.
   */
  readonly manualRestart?: string;
}
