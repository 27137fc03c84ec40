/**
 * Declares an entry of the catalog of import notes.
 *
 * A note is what the import tells the user about something that it could not read or had to assume. A gap is
 * the same fact after the import: the estate stores it under a name, and later commands show it beside their
 * answers until the user closes or accepts it.
 */
import type { PlatformCheckName } from "../../catalog/checks/index.ts";
import type { VerdictEffect } from "./verdict-effects.ts";

/** The heading under which the import prints a note. `check` means inconsistent or incomplete exports. */
export type NoteHeading = "check" | "assumed" | "left out" | "rounded";

/**
 * The type of the objects that a note is about. It determines which components the note's gap concerns. If
 * the objects are not components, the gap concerns everything. A `guest` is an OpenStack server or a Proxmox
 * guest. `whatif` looks up a guest among the VMs. In the estate, however, a gap about a guest concerns every
 * service.
 */
export type NoteObjectType =
  "cluster" | "host" | "node" | "VM" | "guest" | "rule" | "workload" | "service" | "file" | "other" | "none";

/**
 * An answer about the estate that a gap can change.
 * - `estimate`: the yearly downtime.
 * - `sizing`: the capacity or the placement that `size` plans for.
 */
export type AffectedAnswer = "estimate" | "sizing";

export interface NoteDefinition {
  /**
   * The public name of the gap, if it differs from the entry's code. Users store this name in their
   * scenarios, so it must never change, even where it only repeats the first words of the note's text.
   */
  readonly gapName?: string;
  /**
   * The order among the entries that share a gap name. If several of them apply, the names of the later ones
   * get the suffixes -2, -3 and so on.
   */
  readonly variant?: number;
  readonly kind: NoteHeading;
  readonly objects: NoteObjectType;
  /**
   * The singular noun for the objects, if it differs from their type. If it is null, the note's text lists
   * the objects' names without a count or noun.
   */
  readonly noun?: string | null;
  /** If the list is empty, the note concerns only `whatif`, and the estate does not store it. */
  readonly affects: readonly AffectedAnswer[];
  readonly verdict: VerdictEffect;
  /** The `whatif` check that the note leaves undecided. The default is the check for complete exports. */
  readonly check?: PlatformCheckName;
  /**
   * The gap's sort position, lowest first. Only the gaps with the largest effect on an answer have a rank,
   * and they are listed before all others.
   */
  readonly rank?: number;
  /** Whether the gap is listed after all gaps without this flag. */
  readonly isListedLate?: boolean;
  /**
   * Returns the sentence that states the problem. `subject` describes the objects, as in "2 hosts (esx1,
   * esx2)". Take object names only from `subject`, because that is where an anonymized import removes them.
   * Each entry declares the type of its own `details`.
   */
  readonly text: (subject: string, details: never) => string;
  /**
   * What the user can do about the problem. If it is null, the gap gets the default advice to correct the
   * exports or override the estate.
   */
  readonly remedy: string | null | ((details: never) => string | null);
  /**
   * If true, the import stores the remedy with the gap but does not print it. This keeps the import's output
   * short.
   */
  readonly isRemedyUnprinted?: boolean;
  /** The scenario key that closes the gap. */
  readonly key?: string;
  /**
   * The keys that close the gap once they are all set in the group of every affected machine. A vertical bar
   * separates alternative keys.
   */
  readonly groupKeys?: readonly string[];
  /** The maximum number of object names to print, if the default is too few. */
  readonly namesMax?: number;
}

export type NoteDefinitions = Readonly<Record<string, NoteDefinition>>;
