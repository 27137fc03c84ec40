/** A CSV file as a table. Only its header is read until its rows are asked for: most files of an export are not needed. */
import { parseCsv, positionIn } from "../../text/csv.ts";
import { UsageError } from "../../usage-error.ts";
import { asCell, type IsHeader, type Row, type Table } from "./table.ts";

export function csvTable(file: string, text: string, isHeader: IsHeader): Table {
  const top: (readonly string[])[] = [];
  // Where no line is taken for the header, no row is read.
  parseCsv(text, (cells) => {
    top.push(cells);
    return false;
  });
  const header = top.find(isHeader) ?? top[0] ?? [];
  return { file, header, rows: () => rowsOf(file, text, header.join()) };
}

function rowsOf(file: string, text: string, heading: string): Row[] {
  const where = (offset: number) => {
    const { line, column } = positionIn(text, offset);
    return `${file}:${line}:${column}`;
  };
  const csv = parseCsv(text, (cells) => cells.join() === heading);
  if ("message" in csv) throw new UsageError(`${where(csv.offset)} ${csv.message}`);
  // Files that were put together repeat their header.
  return csv.rows
    .filter(({ cells }) => cells[0] !== csv.header.cells[0] || cells.join() !== heading)
    .map(({ cells, offsets }) => ({
      cell: (column) => asCell(cells[column] ?? "") || undefined,
      where: (column) => where(offsets[column] ?? offsets[0]),
    }));
}
