/** Finds the VMs that a repeated import removes from the services that the user has defined. */

import type { Model } from "../model/model.ts";
import { valueAt } from "../scenario/paths.ts";
import { formatCountWithNoun } from "../text/format/format.ts";
import { formatAbridgedNameList } from "../text/format/name-list.ts";
import type { ImportSnapshot } from "./changes.ts";
import { sanitizeForDisplay } from "./files/table.ts";

const MEMBER_KEYS = ["needs", "quorum", "primary", "standbys"];

/**
 * Returns a clause, such as "shop lost 2 members", for each service that loses VMs. A service is skipped if
 * the user has not changed the members that `estate` proposes, because those members follow the inventory.
 */
export function describeLostMembers(
  before: ImportSnapshot,
  now: ImportSnapshot,
  estate: ImportSnapshot,
): string[] {
  const areNamed = [before, now].every(({ resolved }) => resolved.scenario.vms !== undefined);
  return now.model.services.flatMap(({ name, oneOf = name }) => {
    const [own, proposed] = [now, estate].map(({ resolved }) =>
      JSON.stringify(MEMBER_KEYS.map((key) => valueAt(resolved.written, ["services", oneOf, key]))),
    );
    if (own === proposed) return [];
    const kept = new Set(membersIn(now.model, name, areNamed));
    const lost = membersIn(before.model, name, areNamed).filter((member) => !kept.has(member));
    if (lost.length === 0) return [];
    return `${name} lost ${formatCountWithNoun(lost.length, "member")}${areNamed ? ` (${formatAbridgedNameList(lost.map(sanitizeForDisplay), 3)})` : ""}`;
  });
}

function membersIn(
  { services, quorums, data = [], instances, groups }: Model,
  service: string,
  areNamed: boolean,
): string[] {
  const position = services.findIndex(({ name }) => name === service);
  const parts = [
    ...(services[position]?.terms ?? []).flatMap((term) => term.parts),
    ...data.flatMap((each) => (each.service === position ? each.members : [])),
  ];
  const names = parts
    .flatMap((part) => (part.kind === "quorum" ? quorums[part.index].members : part))
    .flatMap(({ kind, index }) => (kind === "instance" ? instances[index] : []))
    .filter(({ group }) => groups[group].workload === undefined)
    .map(({ name, realName = name }) => (areNamed ? realName : name));
  return [...new Set(names)];
}
