/**
 * Formats numbers as `toLocaleString("en-US")` does, but faster. `toLocaleString` loads the locale data on
 * its first call, and builds a new formatter on every call that has options.
 */

const FORMATS = new Map<string, Intl.NumberFormat>();

/** Formats `value` with thousands separators, and with the digits that `options` ask for. */
export function formatWithThousandsSeparators(value: number, options?: Intl.NumberFormatOptions): string {
  if (options === undefined && Number.isSafeInteger(value) && !Object.is(value, -0))
    return String(value).replace(/\B(?=(\d{3})+$)/g, ",");
  const key = JSON.stringify(options ?? {});
  const format = FORMATS.get(key) ?? new Intl.NumberFormat("en-US", options);
  FORMATS.set(key, format);
  return format.format(value);
}
