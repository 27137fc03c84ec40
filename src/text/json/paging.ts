/** Reads the paging fields of API responses, and detects that pages of a list are missing. */
import { type JsonFields, objectOrEmpty, trimmedTextOrEmpty } from "./values.ts";

// The following patterns match keys that have been converted to lowercase and stripped of everything but
// letters. `HOLDERS` matches the keys of objects that contain paging fields.
const HOLDERS = /^(paging|pagination|pageinfo|page|meta|metadata|responsemetadata|headers)$|links$/;
/** Matches the keys of wrapper objects, which can contain both the list's items and its paging fields. */
const WRAPPERS = /^(d|data)$/;
const NEXT =
  /^((odata)?next(page)?(link|url|uri|token|cursor|marker|key|offset|recordsurl)?|continue|continuationtoken|after|more|hasmore|hasnext(page)?|moreresults|(is)?truncated|incompleteresults)$/;
const IS_LAST = /^(islast(page)?|lastpage|done|endofstream)$/;
const PREVIOUS = /^prev(ious)?(page)?(link|url)?$/;
const TOTAL =
  /^(x?total(count|results|records|recordcount|size|items|entries|elements|matches|availableresults)?|(odata)?count)$/;
const REMAINING = /^remainingitemcount$/;
const OFFSET = /^(offset|startat|skip|sysparmoffset)$/;
const PAGES = /^(totalpages|pagecount|pages|lastpage)$/;

/**
 * The paging information in one response of a paginated API. A numeric field is 0 if the response does not
 * provide it.
 */
export interface Paging {
  readonly hasNext: boolean;
  readonly hasPrevious: boolean;
  /** The URL of a neighboring page. */
  readonly link: string | undefined;
  /** The total number of items on all pages, as the response reports it. */
  readonly total: number;
  /**
   * The number of items on this page and all later pages. It is derived from the remaining count that
   * Kubernetes reports instead of a total.
   */
  readonly fromHere: number;
  /**
   * The number of items on this page and all earlier pages, derived from the offset that the response
   * reports.
   */
  readonly throughHere: number;
  readonly pageCount: number;
}

/** Returns true if `key` of a response holds paging information rather than items. */
export function isPagingKey(key: string): boolean {
  return [HOLDERS, NEXT, IS_LAST, PREVIOUS, TOTAL, OFFSET, PAGES].some((is) => is.test(normalized(key)));
}

/** Reads the paging fields of `envelope`, which is the object around a page of `count` items. */
export function pagingOf(envelope: JsonFields, count: number): Paging {
  const fields = pagingFields(envelope, 2);
  const valuesOf = (name: RegExp): string[] =>
    fields.flatMap(([key, value]) => (name.test(key) ? value : []));
  const pointers = (name: RegExp): string[] =>
    valuesOf(name).filter((value) => !["", "0", "false"].includes(value));
  const numberOf = (name: RegExp): number =>
    valuesOf(name).reduce((most, value) => Math.max(most, Number(value) || 0), 0);
  const [next, previous] = [NEXT, PREVIOUS].map(pointers);
  const [remaining, offset] = [REMAINING, OFFSET].map(numberOf);
  return {
    hasNext:
      next.length > 0 ||
      remaining > 0 ||
      valuesOf(IS_LAST).includes("false") ||
      /rel="?next/.test(valuesOf(/^link$/).join()),
    hasPrevious: previous.length > 0,
    link: [...next, ...previous].find((value) => value.includes("?")),
    total: numberOf(TOTAL),
    fromHere: remaining && remaining + count,
    throughHere: offset && offset + count,
    pageCount: numberOf(PAGES),
  };
}

/**
 * Checks whether `pages`, which hold `count` items in all, make up the complete list. Returns undefined if
 * they do. Otherwise returns an object, whose `total` is the list's length if a page reports a length above
 * `count`.
 */
export function detectIncompletePaging(
  pages: readonly Paging[],
  count: number,
): { total?: number } | undefined {
  const total = pages.reduce((most, page) => Math.max(most, page.total, page.fromHere), 0);
  if (total > count) return { total };
  const isPartial =
    pages.every(({ hasNext }) => hasNext) ||
    pages.every(({ hasPrevious }) => hasPrevious) ||
    pages.some(({ throughHere, pageCount }) => throughHere > count || pageCount > pages.length);
  return isPartial ? {} : undefined;
}

/**
 * Returns the fields of a response as pairs of normalized key and text value, including those in paging and
 * wrapper objects up to `depth` levels down. A link such as `{rel: next, href}` becomes a field named after
 * its `rel`.
 */
function pagingFields(envelope: JsonFields, depth: number): [string, string][] {
  return Object.entries(envelope).flatMap(([key, value]): [string, string][] => {
    const name = normalized(key);
    if (name.endsWith("links") && Array.isArray(value))
      return value
        .map(objectOrEmpty)
        .map(({ rel, href }) => [normalized(trimmedTextOrEmpty(rel)), trimmedTextOrEmpty(href)]);
    if (depth > 0 && (HOLDERS.test(name) || WRAPPERS.test(name)))
      return pagingFields(objectOrEmpty(value), depth - 1);
    return [
      [
        name,
        typeof value === "boolean" ? String(value) : trimmedTextOrEmpty(objectOrEmpty(value).href ?? value),
      ],
    ];
  });
}

function normalized(key: string): string {
  return key.toLowerCase().replaceAll(/[^a-z]/g, "");
}
