/**
 * The types for a platform's table of checks. A check is one of the vendor's reasons to refuse a live
 * migration, a restart or maintenance mode. `whatif` reports for each check whether it passed, failed or
 * lacked its input data.
 */

/**
 * How the yearly simulation of an imported scenario treats a check:
 * - "obeyed": the check concerns a lasting property, and the simulation obeys it.
 * - "momentary": the check concerns the state at export time, so only `whatif` applies it.
 * - `{ gap }`: the simulation ignores the check, and the import reports a gap whose public name is `gap`.
 * - "gaps": the import reports a separate gap for each kind of fault that the check finds.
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
  /**
   * The sheet, column or command that supplies the check's input data. Keep the text short, because a footer
   * in the output lists several inputs.
   */
  readonly input: string;
  /**
   * The vendor's name for the refusal that this check models, or a reference to the vendor's description of
   * it.
   */
  readonly source: string;
  /** How ordinary runs (as opposed to `whatif`) treat the check. Required for hypervisor platforms. */
  readonly simulation?: PlatformCheckTreatment;
  /** True if the check applies only to drains, and cannot change the outcome of a failure. */
  readonly isDrainOnly?: boolean;
}

export interface PlatformCheckTable {
  /** The name of the platform in messages. */
  readonly title: string;
  /**
   * The checks, keyed by their public names, which must never change. Every table has a check named
   * `inventory`.
   */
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
