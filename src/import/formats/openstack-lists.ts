/** Recognizes and parses the lists that the OpenStack client prints with `-f json`. */
import { z } from "zod";
import type { RawMap } from "../../scenario/paths.ts";
import { type ObjectListing, parseMatchingItems } from "../files/listing.ts";
import type { EnumeratedField } from "./enumerations.ts";

const id = z.union([z.string(), z.number()]).transform(String);
const text = z
  .string()
  .nullish()
  .transform((value) => value || undefined);
/** The schema of an optional size. From compute API microversion 2.88 on, hypervisors report no sizes. */
const size = z
  .union([z.number(), z.literal("")])
  .nullish()
  .transform((value) => value || undefined);
/** The schema of a list of strings, which older OpenStack clients print as one comma-separated string. */
const list = z
  .union([z.array(z.string()), z.string().transform((text) => text.split(/,\s*/).filter(Boolean))])
  .nullish()
  .transform((items) => items ?? []);
/** The schema of key-value pairs, which older OpenStack clients print as `key='value', other='value'`. */
const properties = z
  .union([z.record(z.string(), z.unknown()), z.string()])
  .nullish()
  .transform((pairs): [key: string, value: string][] =>
    typeof pairs === "string"
      ? pairs.split(/,\s*/).flatMap((pair) => {
          const [key, value] = pair.split("=");
          return value === undefined ? [] : [[key, value.replaceAll("'", "")]];
        })
      : Object.entries(pairs ?? {}).map(([key, value]) => [key, String(value)]),
  );

function listOf<T>(mark: (item: RawMap) => boolean, shape: z.ZodType<T>) {
  // Remove duplicates, because lists that were requested by page or by project can overlap.
  const distinct = (items: T[]) => [...new Map(items.map((item) => [JSON.stringify(item), item])).values()];
  return {
    mark,
    in: (listings: readonly ObjectListing[]) => distinct(parseMatchingItems(listings, mark, shape)),
  };
}

export const HYPERVISORS = listOf(
  (item) => "Hypervisor Hostname" in item,
  z.object({
    ID: id.optional(),
    "Hypervisor Hostname": z.string(),
    "Hypervisor Type": text,
    State: text,
    Status: text,
    vCPUs: size,
    "vCPUs Used": size,
    "Memory MB": size,
    "Memory MB Used": size,
  }),
);
export const SERVERS = listOf(
  (item) => "ID" in item && "Status" in item && "Networks" in item,
  z.object({
    ID: id,
    Name: text,
    Status: z.string(),
    "Task State": text,
    Networks: z.unknown().optional(),
    Host: text,
    "Availability Zone": text,
    // The field is null for a server that is not pinned, and absent before API 2.96.
    "Pinned Availability Zone": z.string().nullish(),
    "Flavor ID": id.nullish(),
    "Flavor Name": text,
    Flavor: text,
    "Image ID": text,
    "Image Name": text,
    Image: text,
  }),
);
export const FLAVORS = listOf(
  (item) => "VCPUs" in item && "RAM" in item,
  z.object({
    ID: id,
    Name: text,
    VCPUs: size,
    RAM: size,
    Disk: size,
    Ephemeral: size,
    Properties: properties.optional(),
  }),
);
export const SERVER_GROUPS = listOf(
  (item) => "ID" in item && ("Policy" in item || "Policies" in item),
  z.object({
    ID: id,
    Name: z.string(),
    Policy: list,
    Policies: list,
    Rules: properties,
    Members: list.optional(),
  }),
);
export const AGGREGATES = listOf(
  (item) => "Name" in item && "Availability Zone" in item && !("Status" in item),
  z.object({
    Name: id,
    "Availability Zone": text,
    Hosts: list.optional(),
    Properties: properties.optional(),
  }),
);
export const COMPUTE_SERVICES = listOf(
  (item) => /^nova-/.test(String(item.Binary)) && "Host" in item,
  z.object({ Binary: z.string(), Host: z.string(), Zone: text, Status: text, State: text }),
);

/**
 * The values that quorate understands in OpenStack's enumerated fields. The server field `Status` is omitted,
 * because openstack-checks.ts handles its unknown values.
 */
export const OPENSTACK_ENUMERATIONS = {
  state: { field: "State", values: ["up", "down"] },
  status: { field: "Status", values: ["enabled", "disabled"] },
  policy: { field: "Policy", values: ["affinity", "anti-affinity", "soft-affinity", "soft-anti-affinity"] },
} satisfies Record<string, EnumeratedField>;

export type Hypervisor = ReturnType<typeof HYPERVISORS.in>[number];
export type OpenStackServer = ReturnType<typeof SERVERS.in>[number];
export type Flavor = ReturnType<typeof FLAVORS.in>[number];
