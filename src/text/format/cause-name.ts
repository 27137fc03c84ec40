/** Plain English for the stored names of root causes. */

const MODE_WORDS: ReadonlyMap<string, string> = new Map([
  ["gone-bad", "failed rollout"],
  ["no-start", "failed start"],
  ["damaged-files", "damaged files"],
  ["packet-loss", "packet loss"],
  ["useless", "failed restore"],
  ["other", "other failure"],
]);

/** Words `node-change gone-bad` as `node-change: failed rollout`. Names such as `host crash` stay. */
export function causeName(stored: string): string {
  const space = stored.lastIndexOf(" ");
  const words = space > 0 && MODE_WORDS.get(stored.slice(space + 1));
  return words ? `${stored.slice(0, space)}: ${words}` : stored;
}
