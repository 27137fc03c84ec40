/**
 * The schema of the key `exported`, where `import` records totals of the VMs in the inventory exports.
 * `quorate size` reads these totals.
 */
import { spellingSuggestionText } from "../../text/nearest.ts";
import { parseNumberWithUnit } from "../../text/units.ts";
import { isMap, type KeyPath, mapValues, type RawMap } from "../paths.ts";
import type { SchemaType } from "./type.ts";

/**
 * The kinds of totals. The less obvious ones are:
 * - `placeholders`: VMs that disaster recovery would start
 * - `replicas`: the disks of those placeholders
 * - `agents`: vCLS agents and witnesses
 * - `copies`: the disk space that vSAN uses for redundancy
 * - `reduced`: the resources cut from running VMs to fit them on a simulated host
 * - `largest`: the running VM with the most memory
 * - `widest`: the running VM with the most vCPUs
 * - `limited`: the VMs that some hosts cannot run
 */
const KINDS = [
  "running",
  "stopped",
  "templates",
  "unsized",
  "placeholders",
  "replicas",
  "agents",
  "copies",
  "reduced",
  "largest",
  "widest",
  "limited",
] as const;
export type ExportedVmTotalKind = (typeof KINDS)[number];

/** The count and total resources of one kind of exported VM. Sizes are in bytes. */
export interface ExportedVmTotal {
  readonly count?: number;
  readonly cpu?: number;
  readonly memory?: number;
  readonly disk?: number;
  /** The portion of `disk` that is stored on storage arrays, in bytes. */
  readonly onArrays?: number;
  /** The number of VMs whose disk size is missing from the exports. */
  readonly unknownDisks?: number;
  /** The name of the VM, if this total is of the kind `largest` or `widest`. */
  readonly name?: string;
  /** For `copies`, the raw space that vSAN uses for each byte of data. */
  readonly factor?: number;
  /**
   * Used only in the entry `limited`. Maps each instance group to the hosts that can run it, as the import
   * listed them under the group's `in` key.
   */
  readonly groups?: Readonly<Record<string, readonly string[]>>;
  /** False if these VMs will not be migrated, so that sizing leaves them out. */
  readonly keep?: boolean;
}

export type ExportedVmTotalsByKind = Readonly<Partial<Record<ExportedVmTotalKind, ExportedVmTotal>>>;

const SIZES = ["memory", "disk", "onArrays"];
const FIELDS = ["count", "cpu", ...SIZES, "unknownDisks", "name", "factor", "groups", "keep"];

/**
 * The schema type of the key `exported`, which maps each cluster to its totals. No simulation uses them, so
 * `explain` does not list them.
 */
export const exportedVmTotalsType: SchemaType<Readonly<Record<string, ExportedVmTotalsByKind>>> = {
  words: "a map from each cluster to its totals",
  schema: { type: "object", additionalProperties: { type: "object" } },
  read: (node) => {
    const mapAt = (path: KeyPath, written: unknown, keys?: readonly string[]): RawMap => {
      if (!isMap(written)) {
        node.report("expected a map", path);
        return {};
      }
      const unknown = Object.keys(written).find((key) => keys && !keys.includes(key));
      if (unknown === undefined) return written;
      node.report(`unknown key; ${spellingSuggestionText(unknown, keys ?? [])}`, [...path, unknown], true);
      return {};
    };
    const fieldAt = (path: KeyPath, written: unknown): unknown => {
      if (SIZES.includes(String(path[2]))) {
        const size = parseNumberWithUnit(String(written), "size");
        return "value" in size && size.value >= 0
          ? size.value
          : node.report("expected a size with its unit", path);
      }
      if (path[2] === "name")
        return typeof written === "string" ? written : node.report("expected a name", path);
      if (path[2] === "groups")
        return mapValues(mapAt(path, written), (hosts, group) =>
          Array.isArray(hosts)
            ? hosts.map(String)
            : node.report("expected a list of hosts", [...path, group]),
        );
      if (path[2] === "keep")
        return typeof written === "boolean" ? written : node.report("expected true or false", path);
      return Number.isFinite(written) && Number(written) >= 0
        ? written
        : node.report("expected a number of at least 0", path);
    };
    return mapValues(mapAt([], node.value), (totals, cluster) =>
      mapValues(mapAt([cluster], totals, KINDS), (total, kind) =>
        mapValues(mapAt([cluster, kind], total, FIELDS), (value, field) =>
          fieldAt([cluster, kind, field], value),
        ),
      ),
    );
  },
};
