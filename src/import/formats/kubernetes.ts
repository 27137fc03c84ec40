/** The schemas and helpers that apply to all Kubernetes objects. */
import { z } from "zod";
import type { RawMap } from "../../scenario/paths.ts";
import type { Listing } from "../files/listing.ts";

export const LABELS = z
  .record(z.string(), z.string())
  .nullish()
  .transform((labels) => labels ?? {});

export const METADATA = z.object({
  name: z.string(),
  namespace: z.string().default("default"),
  uid: z.string().optional(),
  labels: LABELS,
  annotations: LABELS,
});

const UNITS = {
  m: 1e-3,
  "": 1,
  k: 1e3,
  M: 1e6,
  G: 1e9,
  T: 1e12,
  Ki: 2 ** 10,
  Mi: 2 ** 20,
  Gi: 2 ** 30,
  Ti: 2 ** 40,
};

/**
 * The schema of a Kubernetes quantity such as `500m`, `64M`, `16Gi` or `1e9`, which it converts to a number.
 */
export const QUANTITY = z
  .union([z.string(), z.number()])
  .transform((written, context) => {
    const [, number, unit = ""] =
      /^(\d+(?:\.\d+)?(?:[eE]\d+)?)(m|k|[MGT]|[KMGT]i)?$/.exec(String(written)) ?? [];
    if (number === undefined) context.addIssue("expected a quantity such as 4, 500m or 16Gi");
    return Number(number) * UNITS[unit as keyof typeof UNITS] || undefined;
  })
  .optional();

/**
 * Returns a predicate for objects of the given `kinds`. kubectl gives every item a kind, but the API omits it
 * in lists such as NodeList, so the list's kind is the fallback.
 */
export function isOfKind(...kinds: readonly string[]): (item: RawMap, listing: Listing) => boolean {
  return (item, { envelope }) =>
    kinds.includes(String(item.kind ?? String(envelope.kind).replace(/List$/, "")));
}
