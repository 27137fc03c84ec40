/**
 * Returns the shortest locale-independent text that parses back to `value`. Whole numbers get a decimal point
 * (`12.0`), because readers infer a column's type from its first rows, which may all be whole.
 */
export function formatRoundTripFloat(value: number): string {
  const text = Object.is(value, -0) ? "-0" : String(value);
  return Number.isInteger(value) && !text.includes("e") ? `${text}.0` : text;
}
