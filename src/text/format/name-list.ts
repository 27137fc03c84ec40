/** This module shortens lists of names by writing consecutive ones as a range, such as "host-1 to host-8". */

interface Numbered {
  readonly stem: string;
  /** The trailing digits of the name as they were written, or an empty string. */
  readonly digits: string;
}

/**
 * Returns a list such as `prod/host-11 to host-15, host-18 and 12 others`. It shows `maxItems` items (names
 * or ranges) and counts the remaining names. If only one item would be left out, that item is shown too. In a
 * complete list, `lastSeparator` precedes the last item.
 */
export function formatAbridgedNameList(
  names: readonly string[],
  maxItems: number,
  lastSeparator = ", ",
): string {
  const stems = new Map<string, string[]>();
  for (const { stem, digits } of [...new Set(names)].map(split)) {
    if (stems.get(stem)?.push(digits) === undefined) stems.set(stem, [digits]);
  }
  let cluster: string | undefined;
  const items = [...stems].flatMap(([stem, numbers]) => {
    // When consecutive names are in the same cluster, print the cluster prefix only once.
    const end = stem.indexOf("/") + 1;
    const isSameCluster = end > 0 && stem.slice(0, end) === cluster;
    cluster = stem.slice(0, end);
    return itemsOf(isSameCluster ? stem.slice(end) : stem, numbers);
  });
  const shown = items.length <= maxItems + 1 ? items : items.slice(0, maxItems);
  const others = items.slice(shown.length).reduce((sum, { count }) => sum + count, 0);
  const texts = shown.map((item) => item.text);
  if (others > 0) return `${texts.join(", ")} and ${others} others`;
  return texts.length < 2
    ? texts.join("")
    : `${texts.slice(0, -1).join(", ")}${lastSeparator}${texts.at(-1)}`;
}

/**
 * Returns list items for the names that consist of `stem` followed by one of `digits`. Three or more
 * consecutive numbers become one range. A cluster prefix such as `prod/` appears only once, at the start of
 * the first item: `prod/host-1 to host-3`, `host-7`.
 */
function itemsOf(stem: string, digits: readonly string[]): { text: string; count: number }[] {
  const sorted = [...digits].sort((a, b) => Number(a) - Number(b) || a.length - b.length);
  const runs: string[][] = [];
  for (const number of sorted) {
    const run = runs.at(-1);
    const isNext = run !== undefined && number !== "" && Number(number) === Number(run.at(-1)) + 1;
    if (isNext) run.push(number);
    else runs.push([number]);
  }
  const local = stem.slice(stem.indexOf("/") + 1);
  return runs
    .flatMap((run) => (run.length < 3 ? run.map((number) => [number]) : [run]))
    .map((run, i) => {
      const first = `${i === 0 ? stem : local}${run[0]}`;
      return { text: run.length === 1 ? first : `${first} to ${local}${run.at(-1)}`, count: run.length };
    });
}

/**
 * Splits a name into its stem and trailing number. A number longer than nine digits stays in the stem, and
 * `digits` is empty.
 */
function split(name: string): Numbered {
  const [, stem, digits] = /^(.*?)((?<!\d)\d{1,9})?$/su.exec(name) ?? [];
  return { stem: stem ?? name, digits: digits ?? "" };
}
