/** Mutates the cells, rows and separators of a CSV file. */
import type { Random } from "../random.ts";
import { damaged } from "./bytes.ts";
import { extremeOf, oddText } from "./odd-values.ts";

export function mutatedCsv(sample: string, random: Random): Buffer | string {
  if (random.chance(0.3)) return damaged(sample, random);
  let rows = sample
    .trim()
    .split("\n")
    .map((line) => line.split(","));
  random.repeat(() => {
    const [row, other] = [random.chance(0.15) ? rows[0] : random.pick(rows), random.pick(rows)];
    const column = random.below(row.length);
    const setAll = (cell: (row: string[]) => string) => {
      for (const dataRow of rows.slice(1)) dataRow[column] = cell(dataRow);
    };
    random.weighted<() => unknown>([
      [4, () => row.splice(column, 1, oddText(random))],
      [1, () => row.splice(column, 1, `"${oddText(random).replaceAll('"', '""')}"`)],
      [3, () => row.splice(column, 1, String(extremeOf(row[column] ?? "", random)))],
      [2, () => row.splice(column, 1, random.pick(other))],
      [1, () => row.splice(column, 1)],
      [1, () => rows.push(...Array.from({ length: 50 }, () => [...row]))],
      [1, () => (rows = rows.slice(0, 1 + random.below(4)))],
      [1, () => setAll(() => other[column])],
      [1, () => setAll((cells) => cells[column + 1] ?? "")],
      [1, () => setAll((cells) => `${cells[column]}${random.below(1000)}`)],
    ])();
  });
  const separator = random.pick([",", ",", ",", ";", "\t"]);
  return rows.map((row) => row.join(separator)).join(random.pick(["\n", "\r\n"]));
}
