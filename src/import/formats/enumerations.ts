/**
 * Checks the values of enumerated fields, so that an unknown value is reported instead of being silently
 * treated as the default.
 */
import { sanitizeForDisplay } from "../files/table.ts";
import type { Inventory } from "../inventory.ts";
import { addNote } from "../notes/add.ts";

/** The values that quorate understands in one field of an export. */
export interface EnumeratedField {
  /** The name of the field in the export. */
  readonly field: string;
  readonly values: readonly string[];
  /** True if the export may give a zero-based index into `values` instead of the value itself. */
  readonly isNumbered?: boolean;
  /** True if the field cannot change a `whatif` verdict, whatever its value. */
  readonly isMinor?: boolean;
}

const NOTE_CODES = {
  VM: "unknown-vm-values",
  host: "unknown-host-values",
  cluster: "unknown-cluster-values",
  rule: "unknown-rule-values",
} as const;

/**
 * Returns the entry of `values` that `text` names or numbers, ignoring case, spaces, hyphens and underscores.
 * Returns undefined if none matches.
 */
export function knownValueOf({ values, isNumbered }: EnumeratedField, text: string): string | undefined {
  if (isNumbered && /^\d+$/.test(text)) return values[Number(text)];
  const plain = (word: string): string => word.toLowerCase().replace(/[\s_-]/g, "");
  return values.find((value) => plain(value) === plain(text));
}

/**
 * Adds a note for each unrecognized value of the VM, host, cluster or rule `name`. `cells` pairs each field
 * with its exported text, and empty text is skipped.
 */
export function noteUnknownValues(
  inventory: Pick<Inventory, "notes">,
  type: keyof typeof NOTE_CODES,
  name: string,
  cells: readonly (readonly [EnumeratedField, string | undefined])[],
): void {
  for (const [enumeration, text] of cells) {
    if (!text || knownValueOf(enumeration, text) !== undefined) continue;
    const { field, values, isMinor } = enumeration;
    const details = { field, value: sanitizeForDisplay(text), known: values.join(", ") };
    addNote(inventory, NOTE_CODES[type], [{ name }], { details, isHarmless: isMinor });
  }
}
