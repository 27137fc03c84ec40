/** What all objects of Kubernetes have in common. */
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

/** `500m`, `64M`, `16Gi`, `1e9`, as a number. */
export const QUANTITY = z
  .union([z.string(), z.number()])
  .transform((written, context) => {
    const [, number, unit = ""] =
      /^(\d+(?:\.\d+)?(?:[eE]\d+)?)(m|k|[MGT]|[KMGT]i)?$/.exec(String(written)) ?? [];
    if (number === undefined) context.addIssue("expected a quantity such as 4, 500m or 16Gi");
    return Number(number) * UNITS[unit as keyof typeof UNITS] || undefined;
  })
  .optional();

/** The API leaves out the kind of the items of a NodeList; kubectl says it. */
export function isOfKind(...kinds: readonly string[]): (item: RawMap, listing: Listing) => boolean {
  return (item, { envelope }) =>
    kinds.includes(String(item.kind ?? String(envelope.kind).replace(/List$/, "")));
}
