import type { SequentialSelection } from "../../../src/statistics/selection.ts";

/**
 * Supplies the observations that `selection` requests until it is finished. Observation j of a design is
 * `draw(design, j)`.
 */
export function drive(selection: SequentialSelection, draw: (design: number, j: number) => number): void {
  const supplied: number[] = [];
  for (let wanted = selection.wanted(); wanted.length > 0; wanted = selection.wanted()) {
    for (const { design, count } of wanted) {
      const from = supplied[design] ?? 0;
      supplied[design] = from + count;
      selection.add(
        design,
        Float64Array.from({ length: count }, (_, j) => draw(design, from + j)),
      );
    }
  }
}
