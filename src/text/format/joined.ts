/** Joins `items` into a phrase such as "a, b and c", with `word` as the conjunction. */
export function joined(items: readonly string[], word = "and"): string {
  if (items.length < 2) return items.join("");
  return `${items.slice(0, -1).join(", ")} ${word} ${items[items.length - 1]}`;
}
