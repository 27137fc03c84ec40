/** Represents a JSON or YAML file as a list of objects, as command-line tools and APIs return it. */
import type { z } from "zod";
import { isMap, type RawMap } from "../../scenario/paths.ts";
import { isPagingKey } from "../../text/json/paging.ts";
import { UsageError } from "../../usage-error.ts";
import { formatFilePosition, offsetOfPath, type ParsedDocument } from "./documents.ts";
import type { ListingPage } from "./pages.ts";
import { sanitizeForDisplay } from "./table.ts";

/** The objects in one JSON or YAML file. */
export interface ObjectListing {
  readonly file: string;
  /** The items of all documents in the file. */
  readonly items: readonly RawMap[];
  /**
   * The object that wraps the items, such as `{kind: NodeList, items}`. It is empty for a bare list, and for
   * a file with several documents.
   */
  readonly envelope: RawMap;
  /** The documents of the file, each with its own wrapper object (see `envelope`). */
  readonly pages: readonly ListingPage[];
}

/**
 * The keys that hold the list: `items` for kubectl, `results` for NetBox, and `data` for Proxmox and Nutanix.
 */
const LIST_KEYS = ["items", "results", "data"];

/** Returns the file position and the path of a value within `item`, as text for an error message. */
type Locate = (item: RawMap, path: readonly (string | number)[]) => string;

const LOCATORS = new WeakMap<RawMap, Locate>();
const SCHEMAS = new WeakMap<RawMap, z.ZodType[]>();

/** Combines the `documents` that were parsed from the file's `text` into one list of objects. */
export function listingOf(file: string, text: string, documents: readonly ParsedDocument[]): ObjectListing {
  const pages = documents.flatMap((document) =>
    responsesIn(document.value).map(({ value, prefix }) => {
      const page = pageOf(file, value);
      const locate: Locate = (item, inner) => {
        const index = item === value ? [] : [page.items.indexOf(item)];
        const path = [...prefix, ...(page.key === undefined ? [] : [page.key]), ...index, ...inner];
        return `${formatFilePosition(file, text, offsetOfPath(text, document, path))} ${sanitizeForDisplay(path.join("."))}`;
      };
      for (const item of page.items) LOCATORS.set(item, locate);
      return page;
    }),
  );
  if (pages.length === 1) return { file, items: pages[0].items, envelope: pages[0].envelope, pages };
  // The combined list has no envelope, so each item without a `kind` takes its kind from the envelope of its
  // own document, such as a NodeList.
  for (const { envelope, items } of pages) {
    const kind = kindOfItem({}, envelope);
    if (kind !== undefined) for (const item of items) Object.assign(item, { kind: item.kind || kind });
  }
  return { file, items: pages.flatMap(({ items }) => items), envelope: {}, pages };
}

/** Returns the part of `listing` with the items that `isWanted` accepts. */
export function filterListing(listing: ObjectListing, isWanted: (item: RawMap) => boolean): ObjectListing {
  const pages = listing.pages.map((page) => ({ ...page, items: page.items.filter(isWanted) }));
  return {
    ...listing,
    items: listing.items.filter(isWanted),
    pages: pages.filter(({ items }) => items.length > 0),
  };
}

/** Returns the responses in a document, with their paths. `jq -s` writes the pages of an API as an array. */
function responsesIn(document: unknown): { value: unknown; prefix: number[] }[] {
  const isPage = (value: unknown): boolean => isMap(value) && listKeyOf(value) !== undefined;
  return Array.isArray(document) && document.length > 0 && document.every(isPage)
    ? document.map((value, i) => ({ value, prefix: [i] }))
    : [{ value: document, prefix: [] }];
}

function pageOf(file: string, value: unknown): ListingPage {
  const objectsIn = (list: unknown) =>
    Array.isArray(list) ? list.map((item) => (isMap(item) ? item : {})) : [];
  if (!isMap(value)) return { file, envelope: {}, items: Array.isArray(value) ? objectsIn(value) : [{}] };
  const key = listKeyOf(value);
  if (key === undefined) return { file, envelope: {}, items: [value], isSingleObject: true };
  return { file, envelope: value, key, items: objectsIn(value[key]) };
}

/** Returns the key of the list in a response, or undefined if the response is a single object. */
function listKeyOf(response: RawMap): string | undefined {
  const known = LIST_KEYS.find((key) => Array.isArray(response[key]));
  if (known !== undefined) return known;
  // Programs written in Go print an empty list as null.
  if (response.items === null) return "items";
  // Other APIs name the list after its content, as in {servers, servers_links}.
  const others = Object.keys(response).filter((key) => !isPagingKey(key));
  return others.length === 1 && Array.isArray(response[others[0]]) ? others[0] : undefined;
}

/** Returns the type of object that `item` or its list declares, such as `Pod` or `storage`. */
export function kindOfItem(item: RawMap, envelope: RawMap): string | undefined {
  const ofList = typeof envelope.kind === "string" ? envelope.kind.replace(/List$/, "") : undefined;
  return [item.kind, ofList, item.$objectType, item.type].find(
    (kind): kind is string => typeof kind === "string" && kind !== "",
  );
}

/**
 * Returns the schemas with which `parseMatchingItems` has parsed `item`. An empty list means that no format
 * used the item.
 */
export function schemasUsedToParse(item: RawMap): readonly z.ZodType[] {
  return SCHEMAS.get(item) ?? [];
}

/**
 * Returns the items that `isWanted` accepts, parsed with the schema `shape`. Throws a UsageError with the
 * position of the first value that does not match the schema. The import reports as unused the items that
 * this function never returns, and the fields that no schema declares.
 */
export function parseMatchingItems<T>(
  listings: readonly ObjectListing[],
  isWanted: (item: RawMap, listing: ObjectListing) => boolean,
  shape: z.ZodType<T>,
): T[] {
  return listings.flatMap((listing) =>
    listing.items.flatMap((item) => {
      if (!isWanted(item, listing)) return [];
      if (!schemasUsedToParse(item).includes(shape)) SCHEMAS.set(item, [...schemasUsedToParse(item), shape]);
      const { data, error } = shape.safeParse(item);
      if (error === undefined) return [data];
      const [{ path, message }] = error.issues;
      const where = LOCATORS.get(item)?.(item, path as (string | number)[]) ?? listing.file;
      const what = message.replace(/^Invalid input: /, "").replace("received undefined", "but it is missing");
      throw new UsageError(`${where}: ${what}`);
    }),
  );
}
