/** The schema of `gaps`, in which an import records what it could not read or had to assume. */
import { isMap, mapValues } from "../paths.ts";
import { InvalidValueError } from "./config-node.ts";
import type { SchemaType } from "./type.ts";

/**
 * Something that the imported files omit or that quorate cannot model, and that may make results wrong. A gap
 * affects everything that depends on the listed `services`, `groups` or `clusters`. A gap that lists nothing
 * affects every service.
 */
export interface ImportGap {
  /**
   * The description of the gap. `{}` is a placeholder for the callees, services, groups or clusters for which
   * the gap is still open.
   */
  readonly text: string;
  readonly remedy?: string;
  /**
   * The scenario key that closes the gap when it is set. The dotted path is relative to each listed service,
   * group or cluster, or to the top level if none is listed. `*` stands for any name.
   */
  readonly key?: string;
  /**
   * The dotted paths of scenario keys that close the gap once all of them are set. Within an entry, `|`
   * separates alternative paths.
   */
  readonly settings?: readonly string[];
  /**
   * The names of the affected objects in the exports, if they differ from the names in `services`, `groups`
   * and `clusters`.
   */
  readonly objects?: readonly string[];
  readonly services?: readonly string[];
  /** Instance groups and workloads, each as cluster/group. */
  readonly groups?: readonly string[];
  readonly clusters?: readonly string[];
  /**
   * Services that the import found no call to, but that may still be called. The gap closes once the scenario
   * has a call to each.
   */
  readonly callees?: readonly string[];
}

/** The placeholder in a gap's `text` that is replaced with the names for which the gap is still open. */
export const IMPORT_GAP_NAMES_PLACEHOLDER = "{}";
/**
 * The `key` of a gap about assumed calls. The gap closes once the scenario marks each assumed call of its
 * services as optional or required.
 */
export const ASSUMED_CALLS_IMPORT_GAP_KEY = "calls.*";
const TEXTS = ["text", "remedy", "key"];
const LISTS = ["settings", "objects", "services", "groups", "clusters", "callees"];

/**
 * The schema type of the `gaps` key, which lists gaps by name. Gaps are not settings, so `quorate explain`
 * does not list them as values.
 */
export const importGapsType: SchemaType<Readonly<Record<string, ImportGap | "accepted">>> = {
  words: "a map from each gap to accepted, or to its description",
  schema: { type: "object", additionalProperties: { anyOf: [{ const: "accepted" }, { type: "object" }] } },
  read: (node) => {
    if (!isMap(node.value))
      throw new InvalidValueError("expected a map, as in gaps: {missing-dns: accepted}");
    return mapValues(node.value, (gap, name) => {
      if (gap === "accepted") return gap;
      const remedy = "to accept a gap, write NAME: accepted";
      if (!isMap(gap) || gap.text === undefined)
        node.report(`expected accepted, or a map with a text; ${remedy}`, [name]);
      else
        for (const [key, value] of Object.entries(gap)) {
          const isList = Array.isArray(value) && value.every((each) => typeof each === "string");
          if (![...TEXTS, ...LISTS].includes(key))
            node.report(`a gap has no such key; ${remedy}`, [name, key], true);
          else if (LISTS.includes(key) ? !isList : typeof value !== "string")
            node.report(`expected ${LISTS.includes(key) ? "a list of names" : "a text"}`, [name, key]);
        }
      return gap as ImportGap;
    });
  },
};
