/** Recognizes the rows of totals and averages that people add under a table. */

export function isSummaryLabel(text: string): boolean {
  return /^((grand |sub-?)?totals?|sum|average|mean|median):?$/i.test(text);
}
