/** The schema of the key `vms`, which maps each simulated instance to the real VM that it represents. */

import { matchesWildcard } from "../../text/wildcard.ts";
import { isMap, mapValues } from "../paths.ts";
import { InvalidValueError } from "./config-node.ts";
import type { SchemaType } from "./type.ts";

/** A real VM as the scenario key `vms` lists it. */
export interface ListedVm {
  readonly name: string;
  readonly folder?: string;
  readonly tags?: readonly string[];
  /**
   * The CPU count of a VMware appliance. `memory` and `disk` give the rest of its size. When `translate`
   * removes the appliance for another platform, it uses these three fields to correct the mean VM size of the
   * appliance's group.
   */
  readonly cpu?: number;
  readonly memory?: string;
  readonly disk?: string;
  /**
   * The host on which the VM ran. If a service refers to the VM by name, its instance starts on this host.
   */
  readonly host?: string;
}

/** Parses one entry of a `vms` list, which is a name or a map. Returns undefined if the entry is invalid. */
export function parseListedVm(written: unknown): ListedVm | undefined {
  const vm = isMap(written) ? written : { name: written };
  const { name, folder = "", tags = [], cpu = 0, memory = "", disk = "", host = "", ...others } = vm;
  const isValid =
    typeof cpu === "number" &&
    Array.isArray(tags) &&
    [name, folder, memory, disk, host, ...tags].every((each) => typeof each === "string");
  return isValid && Object.keys(others).length === 0 ? (vm as unknown as ListedVm) : undefined;
}

const WORDS = "a list of VMs, each a name or a map with a name, a folder and tags";

/**
 * The schema type of the `vms` key, which lists the real VMs of each instance group. These lists are not
 * settings, so `quorate explain` omits them.
 */
export const vmsByGroupType: SchemaType<Readonly<Record<string, readonly ListedVm[]>>> = {
  words: `a map from each instance group to ${WORDS}`,
  schema: {
    type: "object",
    additionalProperties: { type: "array", items: { anyOf: [{ type: "string" }, { type: "object" }] } },
  },
  read: (node) => {
    if (!isMap(node.value)) throw new InvalidValueError(`expected ${vmsByGroupType.words}`);
    return mapValues(node.value, (written, group) => {
      const vms = [written].flat().map(parseListedVm);
      if (vms.includes(undefined)) node.report(`expected ${WORDS}`, [group, vms.indexOf(undefined)]);
      return vms.flatMap((vm) => vm ?? []);
    });
  },
};

/**
 * Returns a predicate for the VMs that the selector `text` matches. A selector is a VM's name, `tag:TAG` or
 * `folder:PATH`. The last form matches the VMs in or below any folder whose path ends with PATH. Case is
 * ignored, and `*` matches any text.
 */
export function vmSelector(text: string): (vm: ListedVm) => boolean {
  const [, kind, pattern] = /^(?:(folder|tag):\s*)?(.*)$/s.exec(text.toLowerCase()) ?? [];
  if (kind === "tag")
    return ({ tags = [] }) =>
      tags.some((tag) => matchesWildcard(pattern, tag) || matchesWildcard(`*=${pattern}`, tag));
  if (kind === undefined) return ({ name }) => matchesWildcard(pattern, name);
  const inside = `*/${pattern.replace(/^\/|\/$/g, "")}/*`;
  return ({ folder }) => folder !== undefined && matchesWildcard(inside, `/${folder}/`);
}

/** Returns whether a VM selector is a plain name, without a wildcard or a `folder:` or `tag:` prefix. */
export function isPlainVmSelector(text: string): boolean {
  return !/\*|^(folder|tag):/i.test(text);
}
