/** Returns the columns that branches leave unchanged: all but incident numbers, events and weighted sums. */
export function nominalColumnsOf(table) {
  const isNominal = (name) => name !== "events" && name !== "incident" && !name.startsWith("weighted_");
  return Object.fromEntries(Object.entries(table).filter(([name]) => isNominal(name)));
}
