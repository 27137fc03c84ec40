/** Looks up a platform or a data set that is named on the command line. */
import { spellingSuggestionText } from "../../text/nearest.ts";
import { UsageError } from "../../usage-error.ts";

/**
 * Returns the entry whose name is `wanted`, or throws a UsageError that suggests a similar name. `noun` names
 * the kind of entry in that message.
 */
export function requireEntryByName<Entry extends { readonly name: string }>(
  noun: string,
  wanted: string,
  entries: readonly Entry[],
): Entry {
  const entry = entries.find(({ name }) => name === wanted);
  if (entry !== undefined) return entry;
  const names = entries.map(({ name }) => name);
  throw new UsageError(`unknown ${noun} ${JSON.stringify(wanted)}; ${spellingSuggestionText(wanted, names)}`);
}
