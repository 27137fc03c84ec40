/**
 * Detects missing pages of paginated API responses, by grouping the imported pages by the list they belong
 * to.
 */
import { type RawMap, valueAt } from "../../scenario/paths.ts";
import { detectIncompletePaging, type Paging, pagingOf } from "../../text/json/paging.ts";

/** One JSON or YAML document, such as one response of an API. */
export interface ListingPage {
  readonly file: string;
  readonly items: readonly RawMap[];
  /**
   * The object that wraps the items, or an empty object for a bare list. `key` names the field of this object
   * that holds the items.
   */
  readonly envelope: RawMap;
  readonly key?: string;
  /** True if the document is one object, not a list. */
  readonly isSingleObject?: boolean;
}

/** The query parameters that select a page, as opposed to those that select the list. */
const PAGE_PARAMETER = /^\$?(offset|limit|page|per_page|marker|start|cursor|continue)=/;

interface PagingFacts extends ListingPage, Paging {
  readonly kind?: string;
  /**
   * Identifies the request that the page answers. It is the request's URL without paging parameters, or the
   * page's resource version.
   */
  readonly request?: string;
}

/** A paginated list for which some pages are missing from the input files. */
export interface IncompleteList {
  readonly file: string;
  readonly count: number;
  /** The length of the complete list, if a page states it. */
  readonly total?: number;
}

/**
 * Groups `pages` by the list that they belong to, and returns the lists that lack a page. `emptyPages` are
 * responses without items, which no format recognizes but which may be the last page of a list.
 */
export function incompleteLists(
  pages: readonly ListingPage[],
  emptyPages: readonly ListingPage[],
): IncompleteList[] {
  const lists: PagingFacts[][] = [];
  const facts = pages.filter(({ envelope }) => Object.keys(envelope).length > 0).map(factsOf);
  for (const page of facts.filter(isPaged)) {
    const list = lists.find(([first]) => isSameList(first, page));
    if (list === undefined) lists.push([page]);
    else list.push(page);
  }
  // The last page of a list may have no paging field at all.
  for (const page of [...facts.filter((candidate) => !isPaged(candidate)), ...emptyPages.map(factsOf)])
    lists.find(([first]) => isSameList(first, page))?.push(page);
  return lists.flatMap((list) => {
    const count = new Set(list.flatMap(({ items }) => items.map(identityOf))).size;
    const missing = detectIncompletePaging(list, count);
    return missing === undefined ? [] : [{ file: list[0].file, count, ...missing }];
  });
}

function isPaged(page: PagingFacts): boolean {
  return detectIncompletePaging([page], page.items.length) !== undefined;
}

function factsOf(page: ListingPage): PagingFacts {
  const paging = pagingOf(page.envelope, page.items.length);
  const { link } = paging;
  const [first = {}] = page.items;
  const kind = first.kind ?? first.$objectType ?? page.envelope.kind;
  const version = valueAt(page.envelope, ["metadata", "resourceVersion"]);
  return {
    ...page,
    ...paging,
    kind: typeof kind === "string" ? kind : undefined,
    request: typeof link === "string" ? withoutPaging(link) : version ? String(version) : undefined,
  };
}

function withoutPaging(link: string): string {
  const [path, ...parameters] = link.replaceAll("%24", "$").split(/[?&]/);
  return [path, ...parameters.filter((parameter) => !PAGE_PARAMETER.test(parameter)).sort()].join("&");
}

function isSameList(a: PagingFacts, b: PagingFacts): boolean {
  const hasItems = a.items.length > 0 && b.items.length > 0;
  if (a.key !== b.key || (hasItems ? a.kind !== b.kind : a.envelope.kind !== b.envelope.kind)) return false;
  if (a.request !== undefined && b.request !== undefined) return a.request === b.request;
  if (a.total !== b.total && b.total !== 0) return false;
  if (a.kind !== undefined || !hasItems) return true;
  // If the items have no `kind`, two pages belong to the same list if their first items have mostly the same
  // fields.
  const [keysA, keysB] = [a, b].map(({ items }) => Object.keys(items[0] ?? {}));
  const inB = new Set(keysB);
  return keysA.filter((key) => inB.has(key)).length >= 0.7 * Math.min(keysA.length, keysB.length);
}

/** Returns a value that identifies an item, so that pages that overlap do not count it twice. */
function identityOf(item: RawMap): unknown {
  return item.extId ?? item.id ?? valueAt(item, ["metadata", "uid"]) ?? JSON.stringify(item);
}
