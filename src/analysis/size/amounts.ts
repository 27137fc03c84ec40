/** Formats and rounds the numbers and byte sizes that `quorate size` reports. */

/** Formats a number with three significant digits, or as a whole number from 100 upward. */
export function threeDigitNumberText(amount: number): string {
  return (Math.abs(amount) >= 100 ? Math.round(amount) : Number(amount.toPrecision(3))).toLocaleString(
    "en-US",
  );
}

export function gibText(bytes: number): string {
  return `${threeDigitNumberText(bytes / 2 ** 30)} GiB`;
}

/**
 * Rounds a required size up to the three significant digits that are printed, so that the printed size is
 * large enough to buy.
 */
export function roundUpToThreeDigits(bytes: number): number {
  const step = Number(`1e${Math.max(0, Number(bytes.toExponential().split("e")[1]) - 2)}`);
  return step * Math.ceil(bytes / step);
}
