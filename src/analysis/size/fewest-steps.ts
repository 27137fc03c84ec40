/** Searches for the smallest number that passes a costly test. */

/**
 * Returns the smallest number from 0 to `most` for which `passes` is true, or undefined if there is none. If
 * a number passes, every larger number must pass too. The search counts up by one as far as `singly`, then
 * doubles the number until it passes, and then bisects.
 */
export async function smallestPassingCount(
  passes: (steps: number) => Promise<boolean>,
  most: number,
  singly = 1,
): Promise<number | undefined> {
  let failing = -1;
  let passing = 0;
  while (!(await passes(passing))) {
    if (passing >= most) return undefined;
    failing = passing;
    passing = Math.min(most, passing < singly ? passing + 1 : 2 * passing);
  }
  while (passing - failing > 1) {
    const middle = Math.floor((failing + passing) / 2);
    if (await passes(middle)) passing = middle;
    else failing = middle;
  }
  return passing;
}
