/** A script that runs in the HTML report and adds controls for sorting and filtering its long tables. */

/**
 * A table row that starts with a heading cell, followed by its continuation rows, which have no heading cell.
 */
type Entry = readonly HTMLTableRowElement[];

/** The entries below one group heading, in their original order. */
interface Group {
  readonly body: HTMLTableSectionElement;
  readonly title: string;
  readonly entries: readonly Entry[];
}

type Direction = "ascending" | "descending" | null;

const collator = new Intl.Collator("en", { numeric: true });

function groupOf(body: HTMLTableSectionElement): Group {
  const entries: HTMLTableRowElement[][] = [];
  for (const row of body.querySelectorAll<HTMLTableRowElement>("tr:not(.group)")) {
    if (row.cells[0].tagName === "TH" || entries.length === 0) entries.push([]);
    entries[entries.length - 1].push(row);
  }
  return { body, title: body.querySelector(".group")?.textContent ?? "", entries };
}

/**
 * Compares two cells for sorting. In either sort direction, numbers come first, then text, then empty cells.
 */
function compareCells(a: HTMLElement, b: HTMLElement, sign: number): number {
  const rank = (cell: HTMLElement): number =>
    cell.dataset.value !== undefined ? 0 : cell.textContent ? 1 : 2;
  if (rank(a) !== rank(b)) return rank(a) - rank(b);
  if (rank(a) === 0) return sign * (Number(a.dataset.value) - Number(b.dataset.value));
  return sign * collator.compare(a.textContent ?? "", b.textContent ?? "");
}

function sort(groups: readonly Group[], column: number, direction: Direction): void {
  const sign = direction === "descending" ? -1 : 1;
  for (const { body, entries } of groups) {
    const sorted = [...entries];
    if (direction !== null) sorted.sort(([a], [b]) => compareCells(a.cells[column], b.cells[column], sign));
    body.append(...sorted.flat());
  }
}

/**
 * Turns each column heading into a button that cycles through ascending, descending and the original order.
 */
function addSorting(table: HTMLTableElement, groups: readonly Group[]): void {
  const headings = table.querySelectorAll<HTMLTableCellElement>("thead tr:last-child th");
  for (const heading of headings) {
    const button = document.createElement("button");
    button.type = "button";
    button.append(...heading.childNodes);
    heading.append(button);
    button.addEventListener("click", () => {
      const before = heading.getAttribute("aria-sort");
      const direction = before === null ? "ascending" : before === "ascending" ? "descending" : null;
      for (const other of headings) other.removeAttribute("aria-sort");
      if (direction !== null) heading.setAttribute("aria-sort", direction);
      sort(groups, heading.cellIndex, direction);
    });
  }
}

function normalized(text: string): string {
  return text.toLowerCase().replace(/\s+/g, " ").trim();
}

/** Shows the entries that contain every word of `query`, and returns their number. */
function filter(groups: readonly Group[], query: string): number {
  const words = normalized(query).split(" ");
  let shown = 0;
  for (const { body, title, entries } of groups) {
    const before = shown;
    for (const entry of entries) {
      const cells = entry.flatMap((row) => [...row.cells].map((cell) => cell.textContent));
      const text = normalized([title, ...cells].join(" "));
      const isShown = words.every((word) => text.includes(word));
      for (const row of entry) row.hidden = !isShown;
      if (isShown) shown++;
    }
    body.hidden = shown === before;
  }
  return shown;
}

function addFilter(table: HTMLTableElement, groups: readonly Group[]): void {
  const total = groups.reduce((sum, { entries }) => sum + entries.length, 0);
  const input = document.createElement("input");
  input.type = "search";
  input.placeholder = "Filter rows";
  input.setAttribute("aria-label", `Filter rows: ${table.caption?.textContent}`);
  const status = document.createElement("output");
  input.addEventListener("input", () => {
    const shown = filter(groups, input.value);
    status.value = input.value.trim() === "" ? "" : `${shown} of ${total} rows`;
  });
  const controls = document.createElement("div");
  controls.className = "filter";
  controls.append(input, status);
  table.parentElement?.before(controls);
}

for (const table of document.querySelectorAll<HTMLTableElement>("table[data-long]")) {
  const groups = [...table.tBodies].map(groupOf);
  addSorting(table, groups);
  addFilter(table, groups);
}
