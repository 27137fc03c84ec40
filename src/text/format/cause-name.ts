/** Converts the stored names of root causes to plain English for display. */

const MODE_WORDS: ReadonlyMap<string, string> = new Map([
  ["gone-bad", "failed rollout"],
  ["no-start", "failed start"],
  ["damaged-files", "damaged files"],
  ["packet-loss", "packet loss"],
  ["useless", "failed restore"],
  ["other", "other failure"],
]);

/**
 * Converts the stored name of a root cause to its display name: `node-change gone-bad` becomes `node-change:
 * failed rollout`. Names that are already readable, such as `host crash`, are returned unchanged.
 */
export function causeDisplayName(stored: string): string {
  const space = stored.lastIndexOf(" ");
  const words = space > 0 && MODE_WORDS.get(stored.slice(space + 1));
  return words ? `${stored.slice(0, space)}: ${words}` : stored;
}
