/**
 * Writes .xlsx and CSV files for tests, including malformed files that no spreadsheet program would write.
 */
import { crc32, deflateRawSync } from "node:zlib";

export type Rows = readonly (readonly (string | number | undefined)[])[];

/**
 * Returns a ZIP archive of `parts`. `claimed` gives, by path, a false uncompressed size to declare in the
 * headers.
 */
export function zip(
  parts: Readonly<Record<string, string | Buffer>>,
  claimed: Record<string, number> = {},
): Buffer {
  const numbers = (...fields: [bytes: number, value: number][]) =>
    Buffer.concat(
      fields.map(([bytes, value]) =>
        Buffer.from(Array.from({ length: bytes }, (_, i) => (value >>> (8 * i)) & 255)),
      ),
    );
  const [body, directory]: Buffer[][] = [[], []];
  let offset = 0;
  for (const [path, content] of Object.entries(parts)) {
    const [name, data] = [Buffer.from(path), Buffer.from(content)];
    const packed = deflateRawSync(data);
    const head = numbers(
      [2, 20],
      [2, 0],
      [2, 8],
      [2, 0],
      [2, 33],
      [4, crc32(data)],
      [4, packed.length],
      [4, claimed[path] ?? data.length],
      [2, name.length],
      [2, 0],
    );
    directory.push(
      numbers([4, 0x02014b50], [2, 20]),
      head,
      numbers([2, 0], [2, 0], [2, 0], [4, 0], [4, offset]),
      name,
    );
    body.push(numbers([4, 0x04034b50]), head, name, packed);
    offset += 4 + head.length + name.length + packed.length;
  }
  const [count, list] = [Object.keys(parts).length, Buffer.concat(directory)];
  return Buffer.concat([
    ...body,
    list,
    numbers([4, 0x06054b50], [4, 0], [2, count], [2, count], [4, list.length], [4, offset], [2, 0]),
  ]);
}

const SCHEMAS = "http://schemas.openxmlformats.org";
const MAIN = `xmlns="${SCHEMAS}/spreadsheetml/2006/main"`;
const RELATIONS = `${SCHEMAS}/officeDocument/2006/relationships`;
const TYPES = "application/vnd.openxmlformats-officedocument.spreadsheetml";

/**
 * Returns the files of an .xlsx archive, by path. Each sheet is given as rows, or as the XML inside its
 * sheetData element.
 */
export function partsOf(sheets: Readonly<Record<string, Rows | string>>): Record<string, string> {
  const texts = new Map<string, number>();
  const letters = (column: number): string =>
    column < 0 ? "" : letters(Math.floor(column / 26) - 1) + String.fromCharCode(65 + (column % 26));
  const cell = (value: string | number | undefined, at: string) => {
    if (typeof value !== "string") return value === undefined ? "" : `<c r="${at}"><v>${value}</v></c>`;
    if (!texts.has(value)) texts.set(value, texts.size);
    return `<c r="${at}" t="s"><v>${texts.get(value)}</v></c>`;
  };
  const xmlOf = (rows: Rows) =>
    rows
      .map(
        (row, r) =>
          `<row r="${r + 1}">${row.map((value, c) => cell(value, letters(c) + (r + 1))).join("")}</row>`,
      )
      .join("");
  const worksheets = Object.entries(sheets).map(([name, rows], i) => ({
    name,
    id: i + 1,
    xml: typeof rows === "string" ? rows : xmlOf(rows),
  }));
  const joinSheets = (make: (sheet: (typeof worksheets)[number]) => string) => worksheets.map(make).join("");
  const related = (inner: string) =>
    `<Relationships xmlns="${SCHEMAS}/package/2006/relationships">${inner}</Relationships>`;
  const shared = [...texts.keys()].map(
    (text) => `<si><t>${text.replaceAll("&", "&amp;").replaceAll("<", "&lt;")}</t></si>`,
  );
  return {
    "[Content_Types].xml": `<Types xmlns="${SCHEMAS}/package/2006/content-types"><Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/><Override PartName="/xl/workbook.xml" ContentType="${TYPES}.sheet.main+xml"/><Override PartName="/xl/sharedStrings.xml" ContentType="${TYPES}.sharedStrings+xml"/>${joinSheets(({ id }) => `<Override PartName="/xl/worksheets/sheet${id}.xml" ContentType="${TYPES}.worksheet+xml"/>`)}</Types>`,
    "_rels/.rels": related(
      `<Relationship Id="w" Type="${RELATIONS}/officeDocument" Target="xl/workbook.xml"/>`,
    ),
    "xl/workbook.xml": `<workbook ${MAIN} xmlns:r="${RELATIONS}"><sheets>${joinSheets(({ name, id }) => `<sheet name="${name}" sheetId="${id}" r:id="r${id}"/>`)}</sheets></workbook>`,
    "xl/_rels/workbook.xml.rels": related(
      `${joinSheets(({ id }) => `<Relationship Id="r${id}" Type="${RELATIONS}/worksheet" Target="worksheets/sheet${id}.xml"/>`)}<Relationship Id="s" Type="${RELATIONS}/sharedStrings" Target="sharedStrings.xml"/>`,
    ),
    "xl/sharedStrings.xml": `<sst ${MAIN}>${shared.join("")}</sst>`,
    ...Object.fromEntries(
      worksheets.map(({ id, xml }) => [
        `xl/worksheets/sheet${id}.xml`,
        `<worksheet ${MAIN}><sheetData>${xml}</sheetData></worksheet>`,
      ]),
    ),
  };
}

export function workbook(sheets: Readonly<Record<string, Rows | string>>): Buffer {
  return zip(partsOf(sheets));
}

export function csv(rows: Rows, separator = ","): string {
  const cell = (value: string | number | undefined) =>
    /[",;\n]/.test(String(value)) ? `"${String(value).replaceAll('"', '""')}"` : (value ?? "");
  return rows.map((row) => `${row.map(cell).join(separator)}\r\n`).join("");
}
