/** Declares the facts that the readers record about a VM. */
import type { PlatformCheckName } from "../catalog/checks/index.ts";

/** Something that a check has found about a VM. */
export interface VmFact {
  readonly check: PlatformCheckName;
  /**
   * What the finding means for the VM:
   * - `immovable`: the VM cannot be live-migrated. This is the only effect that the estate models.
   * - `blocks`: the VM blocks a drain, even if its platform restarts VMs that cannot migrate.
   * - `stops`: a drain shuts the VM down, and does not start it again.
   * - `restarts`: a drain restarts the VM, instead of migrating it.
   * - `not restarted`: the VM stays down after its host has failed.
   * - `erases`: the VM loses data whenever it stops.
   * - `doubt`: the exports do not show whether the VM can move or restart.
   * - `migration doubt`: the exports do not show whether the VM can be live-migrated.
   * - `restart doubt`: the exports do not show what happens to the VM after its host has failed.
   */
  readonly effect:
    | "immovable"
    | "blocks"
    | "stops"
    | "restarts"
    | "not restarted"
    | "erases"
    | "doubt"
    | "migration doubt"
    | "restart doubt";
  /** The words that follow the name of the VM, such as "has a connected client device". */
  readonly messageSuffix: string;
}
