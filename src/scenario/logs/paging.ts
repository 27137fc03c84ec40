/** Builds warnings for API responses and exports that hold only some pages of a log. */
import { formatCount } from "../../text/format/format.ts";
import { detectIncompletePaging, pagingOf } from "../../text/json/paging.ts";
import type { JsonFields } from "../../text/json/values.ts";
import { hasServiceNowFields } from "./columns.ts";

/** One response of an API: the object around a list, and the number of records in that list. */
export interface ApiResponsePage {
  readonly envelope: JsonFields;
  readonly count: number;
}

const ADVICE = "Outages on the other pages are missing. Save all pages in one file, one after another.";

/** Returns a note if the paging fields of `pages` show that other pages exist. */
export function missingPageNotes(pages: readonly ApiResponsePage[]): string[] {
  const count = pages.reduce((sum, page) => sum + page.count, 0);
  const missing = detectIncompletePaging(
    pages.map((page) => pagingOf(page.envelope, page.count)),
    count,
  );
  if (missing === undefined) return [];
  if (missing.total !== undefined)
    return [`The file has only ${formatCount(count)} of ${formatCount(missing.total)} records. ${ADVICE}`];
  return [
    `The file ${pages.length === 1 ? "is one page of several" : "has only some of the pages"}. ${ADVICE}`,
  ];
}

/**
 * Returns a note if a ServiceNow or Jira export has exactly as many rows as a typical page, because it may be
 * incomplete. ServiceNow reports further pages only in HTTP headers, and a Jira CSV export does not report
 * them at all. The page sizes are assumptions.
 */
export function possiblyTruncatedExportNotes(names: readonly string[], count: number): string[] {
  const isRound = [100, 250, 500, 1000, 5000, 10_000].includes(count);
  if (!isRound || !(hasServiceNowFields(names) || names.includes("Issue key"))) return [];
  return [`The file has exactly ${formatCount(count)} records, so it may be one page of several.`];
}
