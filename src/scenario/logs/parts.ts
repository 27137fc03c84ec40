/** Reads the components that each row of a log names. */
import { entryIn } from "../../kernel/entry-in.ts";
import { formatCountWithNoun } from "../../text/format/format.ts";
import { objectOrEmpty, trimmedTextOrEmpty } from "../../text/json/values.ts";
import { isSerializedObjectOrList, parseJsonOrPythonLiteral, referencedRecordName } from "./cell-values.ts";
import { normalizedColumnName } from "./columns.ts";
import { type OutageLogProblemCollector, quoteFirstNames } from "./problems.ts";
import { isEmptyCell, type OutageLogTable, type OutageLogTableCell } from "./table.ts";

/** A component that a log names. Its `name` is final only after `RowComponentReader.finish`. */
export interface OutageLogComponent {
  name: string;
  /**
   * Alternative names that include the component's group or ID, the most readable first. One of them is used
   * if several components share `name`.
   */
  longNames: readonly string[];
}

interface Mention {
  readonly name: string;
  readonly id?: string;
  readonly group?: string;
  readonly fullName?: string;
}

/** Matches terminal color codes and NUL characters, which are not part of a name. */
const CONTROL = /\p{Cc}\[[\d;]*m|\0/gu;

const UNNAMED: readonly OutageLogComponent[] = [{ name: "", longNames: [] }];

/** Reads the components that each row of a log names, and distinguishes components that share a name. */
export class RowComponentReader {
  readonly #table: OutageLogTable;
  readonly #problems: OutageLogProblemCollector;
  readonly #columns: readonly number[];
  readonly #services: readonly number[];
  readonly #qualifiers = new Map<number, { id: number; group: number }>();
  readonly #parts = new Map<string, OutageLogComponent>();
  readonly #mentions = new Map<string, readonly Mention[]>();
  readonly #split: string[] = [];
  readonly #unsplit: string[] = [];
  #cellTexts: Set<string> | undefined;

  /**
   * `columns` are the columns that name a row's components. If a row has no name in them, the columns in
   * `services` are read instead.
   */
  constructor(
    table: OutageLogTable,
    columns: readonly number[],
    services: readonly number[],
    problems: OutageLogProblemCollector,
  ) {
    this.#table = table;
    this.#problems = problems;
    this.#columns = columns;
    this.#services = services;
    const plain = table.names.map(normalizedColumnName);
    for (const column of [...columns, ...services]) this.#qualifiers.set(column, qualifiersOf(plain, column));
  }

  /** Returns the distinct components of a row. A log without a component column has one unnamed component. */
  of(row: number): readonly OutageLogComponent[] {
    if (this.#columns.length === 0) return UNNAMED;
    const [parts, services] = [this.#in(row, this.#columns), this.#in(row, this.#services)];
    return parts.length > 0 ? parts : services;
  }

  /** Gives distinct names to components that share one, and adds the notes about names to the table. */
  finish(): void {
    const byName = new Map<string, OutageLogComponent[]>();
    for (const part of this.#parts.values()) {
      const key = part.name.toLowerCase();
      if (byName.get(key)?.push(part) === undefined) byName.set(key, [part]);
    }
    const renamed = [...byName.values()].flatMap(distinguish);
    const { notes } = this.#table;
    if (renamed.length > 0)
      notes.push(
        `Components that share a name are distinguished by group or ID: ${quoteFirstNames(renamed)}.`,
      );
    if (this.#split.length > 0) notes.push(`Read as lists of components: ${quoteFirstNames(this.#split)}.`);
    if (this.#unsplit.length > 0)
      notes.push(
        `Read as one component each: ${quoteFirstNames(this.#unsplit)}. To list several, separate them with semicolons.`,
      );
    const ids = [...byName.keys()].filter((name) => /^[\da-f]{32}$/.test(name)).length;
    if (ids > 0)
      notes.push(
        `${formatCountWithNoun(ids, "component is", "components are")} named only by ID. To get names from ServiceNow, export with sysparm_display_value=true.`,
      );
  }

  #in(row: number, columns: readonly number[]): OutageLogComponent[] {
    const parts: OutageLogComponent[] = [];
    for (const column of columns) {
      const cell = this.#table.read(row, column);
      if (isEmptyCell(cell.text)) continue;
      const mentions = this.#mentionsIn(cell, column);
      const { id, group } = this.#qualifiers.get(column) as { id: number; group: number };
      const rowId = mentions.length === 1 ? this.#text(row, id) : "";
      const rowGroup = this.#text(row, group);
      for (const mention of mentions)
        parts.push(this.#partFor(mention, column, mention.id || rowId, mention.group || rowGroup));
    }
    return parts.length > 1 ? [...new Set(parts)] : parts;
  }

  #text(row: number, column: number): string {
    const text = column < 0 ? "" : this.#table.read(row, column).text;
    return isEmptyCell(text) ? "" : text;
  }

  #partFor(mention: Mention, column: number, id: string, group: string): OutageLogComponent {
    const { name, fullName = "" } = mention;
    // Unicode can encode one name in several ways, and a DNS name may end with the dot of the root.
    const canonical = name.normalize("NFKC").replace(/\.$/, "");
    // If the cell is a JSON object with an ID, identify the component by that ID alone, because the ID
    // survives a rename. An ID from a separate column may not be unique, so the key combines it with the name
    // and group.
    const key = mention.id ? `\0${column}\0${id}` : `${canonical}\0${id}\0${group.toLowerCase()}`;
    const part = entryIn(this.#parts, key, () => ({ name, longNames: [] }));
    if (part.longNames.length === 0 || (part.longNames[0] === "" && fullName !== "")) {
      const inGroup = group === "" ? "" : `${group}/${name}`;
      part.longNames = [fullName, inGroup, id === "" ? inGroup : `${name} (${id})`];
    }
    // Prefer the plain name to the group-qualified one as soon as a row supplies it.
    if (part.name === part.longNames[0] && name !== fullName) part.name = name;
    return part;
  }

  #mentionsIn(cell: OutageLogTableCell, column: number): readonly Mention[] {
    const { text, value } = cell;
    if (typeof value === "object") return this.#mentionsOf(value, cell, column);
    let mentions = this.#mentions.get(text);
    if (mentions !== undefined) return mentions;
    if (isSerializedObjectOrList(text))
      mentions = this.#mentionsOf(parseJsonOrPythonLiteral(text), cell, column);
    else mentions = (value === undefined ? this.#namesIn(text) : [text]).map((name) => ({ name: name }));
    this.#mentions.set(text, mentions);
    return mentions;
  }

  #mentionsOf(value: unknown, cell: OutageLogTableCell, column: number): Mention[] {
    return (Array.isArray(value) ? value : [value]).flatMap((item): Mention[] => {
      const name = item === undefined ? undefined : referencedRecordName(item);
      if (name === undefined) {
        const where = this.#problems.describe({ text: this.#table.names[column] }, "the component column");
        const what = cell.value === undefined ? this.#problems.describe(cell) : "a value";
        const advice = `export plain names, or specify another column with ${this.#problems.option("part", "NAME")}`;
        const at = cell.value === undefined ? cell : { text: this.#table.names[column] };
        throw this.#problems.fatal(
          at,
          `${what} in ${where} is an object or list with no readable name; ${advice}`,
        );
      }
      const fields = objectOrEmpty(item);
      const link = trimmedTextOrEmpty(fields.link).split("/").pop();
      const id = trimmedTextOrEmpty(fields.id ?? fields.sys_id ?? fields.hostid ?? (link || fields.value));
      const group = referencedRecordName(fields.group_name ?? fields.group_id ?? fields.group);
      return isEmptyCell(name) ? [] : [{ name, id, group, fullName: trimmedTextOrEmpty(fields.full_name) }];
    });
  }

  /** Splits a CSV cell into names. A comma separates names only if every piece looks like a name. */
  #namesIn(text: string): string[] {
    const piecesOf = (list: string, separator: RegExp) =>
      list
        .split(separator)
        .map((piece) => piece.trim())
        .filter((piece) => piece !== "");
    const names = piecesOf(text.replaceAll(CONTROL, ""), /[;|\n]/).flatMap((item) => {
      const pieces = piecesOf(item, /,/);
      if (pieces.length < 2 || this.#isList(pieces)) return pieces;
      this.#unsplit.push(item);
      return [item];
    });
    if (names.length > 1) this.#split.push(text);
    return names;
  }

  /**
   * Returns whether the comma-separated `pieces` of a cell are separate names. They are if they differ only
   * in their numbers, or if each looks like a host name or is the whole text of another cell.
   */
  #isList(pieces: readonly string[]): boolean {
    if (new Set(pieces.map((piece) => piece.replaceAll(/\d+/g, "0"))).size === 1) return true;
    return pieces.every((piece) => isHostLike(piece) || this.#allCellTexts().has(piece.toLowerCase()));
  }

  #allCellTexts(): Set<string> {
    if (this.#cellTexts !== undefined) return this.#cellTexts;
    this.#cellTexts = new Set();
    for (const column of [...this.#columns, ...this.#services])
      for (let row = 0; row < this.#table.length; row++)
        this.#cellTexts.add(this.#table.peek(row, column).text.toLowerCase());
    return this.#cellTexts;
  }
}

function isHostLike(name: string): boolean {
  return /^[\w.:/-]+$/.test(name) && !/^\d+$/.test(name) && (/[\d_-]|\.\w/.test(name) || !/[A-Z]/.test(name));
}

/**
 * Returns the indices of the columns that hold the ID and the group of the component named in `column`. An
 * index is -1 if there is no such column.
 */
function qualifiersOf(plain: readonly string[], column: number): { id: number; group: number } {
  const stem = plain[column].replace(/(name|s)$/, "");
  // Accept a column called "Group" only if the name column is called "Component", "Part" or "Name". In a log
  // of hosts, "Group" usually holds the team that handled the ticket.
  const groups = /^(component|part|)$/.test(stem) ? ["componentgroup", "group", "groupname", "groupid"] : [];
  const places = /service/.test(stem) ? [] : ["cluster", "clustername", "datacenter", "site"];
  const group = [...groups, ...places].map((name) => plain.indexOf(name)).find((index) => index >= 0);
  return { id: stem === "" ? -1 : plain.indexOf(`${stem}id`), group: group ?? -1 };
}

/**
 * Gives distinct names to `namesakes`, which share one name, by adding their group or ID. Returns the new
 * names, or an empty list if fewer than two can be told apart.
 */
function distinguish(namesakes: readonly OutageLogComponent[]): string[] {
  const parts = namesakes.filter(({ longNames }) => longNames[2] !== "");
  const distinct = (form: number) => new Set(parts.map(({ longNames }) => longNames[form].toLowerCase()));
  const count = distinct(2).size;
  if (count < 2) return [];
  const form = [0, 1].find((i) => distinct(i).size === count && !distinct(i).has("")) ?? 2;
  for (const part of parts) part.name = part.longNames[form];
  return parts.map(({ name }) => name);
}
