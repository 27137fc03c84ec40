/** Checks the values of enumerated fields, so that an unknown one never passes for the default. */
import { forDisplay } from "../files/table.ts";
import type { Inventory } from "../inventory.ts";
import { addNote } from "../notes/add.ts";

/** The values that quorate understands in one field of an export. */
export interface Enumeration {
  /** The name of the field in the export. */
  readonly field: string;
  readonly values: readonly string[];
  /** True if a number can stand for the value at that position, counted from 0. */
  readonly isNumbered?: boolean;
  /** True if no value can change a verdict of `whatif`. */
  readonly isMinor?: boolean;
}

const NOTE_CODES = {
  VM: "unknown-vm-values",
  host: "unknown-host-values",
  cluster: "unknown-cluster-values",
  rule: "unknown-rule-values",
} as const;

/** Returns the value that `text` stands for, whatever its case and spaces, or undefined if there is none. */
export function knownValueOf({ values, isNumbered }: Enumeration, text: string): string | undefined {
  if (isNumbered && /^\d+$/.test(text)) return values[Number(text)];
  const plain = (word: string): string => word.toLowerCase().replace(/[\s_-]/g, "");
  return values.find((value) => plain(value) === plain(text));
}

/** Adds a note for each of the `cells` of one object whose value is set but unknown. */
export function noteUnknownValues(
  inventory: Pick<Inventory, "notes">,
  type: keyof typeof NOTE_CODES,
  name: string,
  cells: readonly (readonly [Enumeration, string | undefined])[],
): void {
  for (const [enumeration, text] of cells) {
    if (!text || knownValueOf(enumeration, text) !== undefined) continue;
    const { field, values, isMinor } = enumeration;
    const details = { field, value: forDisplay(text), known: values.join(", ") };
    addNote(inventory, NOTE_CODES[type], [{ name }], { details, isPreference: isMinor });
  }
}
