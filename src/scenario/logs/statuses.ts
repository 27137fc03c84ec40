/**
 * Decides from a ticket's status, resolution or close code whether it was an outage and whether it is over.
 */
import { formatCountWithNoun } from "../../text/format/format.ts";
import { cellTextOf, isSerializedObjectOrList, parseJsonOrPythonLiteral } from "./cell-values.ts";
import { detectColumnsByRole, hasServiceNowFields, normalizedColumnName } from "./columns.ts";
import { type OutageLogPathOrigin, quoteFirstNames, quoteForTerminal } from "./problems.ts";
import { isEmptyCell, type OutageLogTable } from "./table.ts";

/**
 * What a ticket's status implies: that it was not an outage (for example, a duplicate), that the outage is
 * over, or neither.
 */
export type TicketStatus = "no outage" | "over" | "other";

const anyOf = (words: string) => `(${words.trim().split(/\s+/).join("|")})`;

// These patterns match a whole value after it has been converted to lowercase and stripped of everything but
// letters. Free text that merely contains one of the words, such as "Removed a duplicate route", does not
// match.
const NO_OUTAGE = new RegExp(
  `^(closed|resolved|done|notsolved)?(as)?${anyOf(`
    cancell?ed(by.*)? cancel rejected declined withdrawn void(ed)? abandoned discarded dismissed obsolete skipped
    dup(e|licated?)? duplicate(of.*|ticket|incident|alert|issue) merged w(ont|illnot)(do|fix) notplanned
    (cannot|cant|couldnot|unableto)reproduce notreproducible false(alarm|alert|positive).* invalid spam noise
    test(ticket|alert)? nota?n?(bug|incident|issue|outage|problem|fault) no(fault|issue|problem|trouble)(found)?
    nooutage (works|worked|working)as(designed|intended|expected) (created|opened|raised|logged)inerror`)}$`,
);
const OVER = /^(closed|resolved|done|completed?|fixed|closedcomplete)$/;
const USUAL = new RegExp(
  `^${anyOf(`
    new open.* reopened active assigned todo (workin|in)progress onhold pending.* a?waiting.* triggered acknowledged
    investigating identified monitoring mitigated postmortem problem ok firing ongoing unresolved down up verified
    solved.* resolved.* closedresolved.* restored recovered repaired solutionprovided workaround.* knownerror`)}$`,
);

/**
 * The default states of a ServiceNow incident. Source: `PAYLOAD_FIELDS_MAPPING` in
 * plugins/module_utils/incident.py of the servicenow.itsm collection for Ansible.
 */
const SERVICENOW_STATES = new Map([
  ["1", "new"],
  ["2", "in progress"],
  ["3", "on hold"],
  ["6", "resolved"],
  ["7", "closed"],
  ["8", "canceled"],
]);

/** Matches the names of columns in which any value but "no" says that the ticket was not an outage. */
const FLAG = /^(is)?(duplicate(of)?|false(alarm|positive)|cancell?ed)$/;
const NO = /^(false|f|no|n|0)$/i;

/** Classifies each ticket of a log by its status and resolution columns, and by flags such as "duplicate". */
export class TicketStatusClassifier {
  readonly #table: OutageLogTable;
  readonly #states: readonly number[];
  readonly #columns: readonly number[];
  readonly #flags: readonly number[];
  readonly #causes: readonly number[];
  readonly #isServiceNow: boolean;
  readonly #known = new Map<string, TicketStatus>();
  readonly #unknown = new Set<string>();
  #usesCodes = false;

  constructor(table: OutageLogTable) {
    const { names } = table;
    this.#table = table;
    this.#states = detectColumnsByRole(names, "status");
    this.#columns = [...this.#states, ...detectColumnsByRole(names, "resolution")];
    this.#flags = [...new Set(names.map(normalizedColumnName).filter((name) => FLAG.test(name)))].map(
      (flag) => names.findIndex((name) => normalizedColumnName(name) === flag),
    );
    this.#causes = detectColumnsByRole(names, "cause");
    this.#isServiceNow = hasServiceNowFields(names);
  }

  of(row: number): TicketStatus {
    let status: TicketStatus = "other";
    for (const column of this.#columns) {
      const meaning = this.#meaningOf(this.#table.read(row, column).text, this.#states.includes(column));
      if (meaning !== "other" && status !== "no outage") status = meaning;
    }
    for (const column of this.#flags) {
      const { text } = this.#table.read(row, column);
      if (!isEmptyCell(text) && !NO.test(text)) status = "no outage";
    }
    const isFalseAlarm = (column: number) =>
      /^false.?(alarm|positive)$/i.test(this.#table.peek(row, column).text);
    return this.#causes.some(isFalseAlarm) ? "no outage" : status;
  }

  /** Adds notes to the table about numeric statuses, unknown statuses and planned work. */
  finish(rows: readonly number[], namedBy: OutageLogPathOrigin): void {
    const table = this.#table;
    if (this.#usesCodes)
      table.notes.push("Numeric states are read as ServiceNow's defaults: 6 resolved, 7 closed, 8 canceled.");
    const values = namedBy === "command" ? `: ${quoteFirstNames([...this.#unknown])}` : "";
    if (this.#unknown.size > 0)
      table.notes.push(
        `Unrecognized statuses and resolutions do not exclude a ticket${values}. Remove any rows that were not outages.`,
      );
    for (const column of detectColumnsByRole(table.names, "kind")) {
      const planned = rows.filter((row) => PLANNED.test(table.peek(row, column).text)).length;
      if (planned > 0)
        table.notes.push(
          `${formatCountWithNoun(planned, "row")} that ${quoteForTerminal(table.names[column])} marks as planned work ${planned === 1 ? "counts as an outage" : "count as outages"}.`,
        );
    }
  }

  #meaningOf(text: string, isState: boolean): TicketStatus {
    if (isEmptyCell(text)) return "other";
    const key = isState ? text : `\0${text}`;
    let status = this.#known.get(key);
    if (status !== undefined) return status;
    const written = (isSerializedObjectOrList(text) && cellTextOf(parseJsonOrPythonLiteral(text))) || text;
    const state =
      isState && this.#isServiceNow ? SERVICENOW_STATES.get(written.replace(/\.0$/, "")) : undefined;
    this.#usesCodes ||= state !== undefined;
    const word = (state ?? written).toLowerCase().replaceAll(/[^a-z]/g, "");
    status = NO_OUTAGE.test(word) ? "no outage" : OVER.test(word) ? "over" : "other";
    if (status === "other" && !USUAL.test(word)) this.#unknown.add(written);
    this.#known.set(key, status);
    return status;
  }
}

const PLANNED = /^(planned|scheduled|maintenance)\b/i;
