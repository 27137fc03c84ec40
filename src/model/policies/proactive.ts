/** Proactive HA, which reacts to warnings of host failures. */
import type { Distribution } from "../../kernel/distributions.ts";

/** The reaction of a platform to a warning that a host is about to fail. */
export interface FailureWarningReactionPolicy {
  /**
   * The reaction to a failure warning. "maintenance" drains the host. "quarantine" avoids placing instances
   * on the host, and moves only those that can leave without breaking a placement rule. "mixed" uses
   * maintenance for severe warnings and quarantine for the others.
   */
  readonly mode: "off" | "quarantine" | "mixed" | "maintenance";
  /** The delay between the warning and the reaction, in seconds. */
  readonly delay: Distribution;
}
