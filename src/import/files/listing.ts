/** A JSON file that lists things, as command lines and APIs answer. */
import { isNode, LineCounter, parseDocument } from "yaml";
import type { z } from "zod";
import { isMap, type RawMap } from "../../scenario/paths.ts";
import { positionIn } from "../../text/csv.ts";
import { UsageError } from "../../usage-error.ts";
import { asShown } from "./table.ts";

export interface Listing {
  readonly file: string;
  readonly text: string;
  readonly items: readonly RawMap[];
  /** What is around the items: `{kind: NodeList, items}`; empty for a bare list. */
  readonly envelope: RawMap;
  /** Where an item is in the file. */
  readonly pathOf: (item: number) => (string | number)[];
}

/** Where kubectl, NetBox, and Proxmox and Nutanix have the list. */
const LISTS = ["items", "results", "data"];

/** UsageError when it is no JSON. */
export function listingOf(file: string, text: string): Listing {
  const json = parsed(file, text);
  const envelope = isMap(json) ? json : {};
  const key = LISTS.find((one) => Array.isArray(envelope[one]));
  const list = key === undefined ? json : envelope[key];
  if (!Array.isArray(list)) return { file, text, items: [envelope], envelope: {}, pathOf: () => [] };
  const items = list.map((item) => (isMap(item) ? item : {}));
  return { file, text, items, envelope, pathOf: (item) => (key === undefined ? [item] : [key, item]) };
}

function parsed(file: string, text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    const { message } = error as Error;
    const offset = /end of JSON/.test(message) ? text.length : /at position (\d+)/.exec(message)?.[1];
    const { line, column } = positionIn(text, Number(offset));
    const where = offset === undefined ? `${file}:` : `${file}:${line}:${column}`;
    throw new UsageError(
      `${where} the JSON is invalid or truncated; save the complete output of one command per file`,
    );
  }
}

/** The items of some files that `isMeant` takes. UsageError with the place of what is not as `shape` says. */
export function itemsOf<T>(
  listings: readonly Listing[],
  isMeant: (item: RawMap, listing: Listing) => boolean,
  shape: z.ZodType<T>,
): T[] {
  return listings.flatMap((listing) =>
    listing.items.flatMap((item, i) => {
      if (!isMeant(item, listing)) return [];
      const { data, error } = shape.safeParse(item);
      if (error === undefined) return [data];
      const [{ path: inner, message }] = error.issues;
      const path = [...listing.pathOf(i), ...(inner as (string | number)[])];
      const what = message.replace(/^Invalid input: /, "").replace("received undefined", "but it is missing");
      throw new UsageError(`${whereIn(listing, path)} ${asShown(path.join("."))}: ${what}`);
    }),
  );
}

/** In larger files finding a position takes longer than people wait; the path says it too. */
const SEARCHED_MAX = 2e6;

/** Of what is missing, the place of what should hold it. */
function whereIn({ file, text }: Listing, path: readonly (string | number)[]): string {
  if (text.length > SEARCHED_MAX) return `${file}:`;
  const lineCounter = new LineCounter();
  const document = parseDocument(text, { lineCounter });
  const node = path.map((_, i) => document.getIn(path.slice(0, i + 1), true)).findLast(isNode);
  const { line, col } = lineCounter.linePos(node?.range?.[0] ?? 0);
  return `${file}:${line}:${col}`;
}
