/** Describes the roles of sites, arrays and hosts in stretched storage, such as witness or preferred site. */
import type { Model } from "../../model/model.ts";
import type { ComponentNumbering } from "../../model/parts.ts";
import type { ComponentRef } from "../../model/services.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";

/** Returns a label such as "witness of prod/vsan" for each component that has a role in a datastore. */
export function storageRolesOf(
  { stores, domains }: Model,
  parts: ComponentNumbering,
): ReadonlyMap<number, string> {
  const roles = stores.flatMap((store) => {
    if (store.kind === "external" || store.arbitration === undefined) return [];
    const { sides, witness, monitors } = store.arbitration;
    const role = (part: ComponentRef, label: string, of = store.name) => ({
      part: parts.of(part),
      label,
      of,
    });
    const arrays = store.kind === "mirrored" ? store.arrays : [];
    return [
      ...arrays.flatMap((index) =>
        arrays
          .filter((other) => other !== index)
          .map((other) => role({ kind: "domain", index }, "mirrored with", domains[other].name)),
      ),
      ...(sides.length > 1 && sides[0].place >= 0
        ? [role({ kind: "domain", index: sides[0].place }, "preferred by")]
        : []),
      ...(witness === undefined ? [] : [role(witness, "witness of")]),
      ...monitors.map((monitor) => role(monitor, "monitor of")),
    ];
  });
  return new Map(
    groupByKey(roles, ({ part }) => part).map(([part, own]) => [
      part,
      groupByKey(own, ({ label }) => label)
        .map(
          ([label, same]) => `${label} ${formatAbridgedNameList([...new Set(same.map(({ of }) => of))], 2)}`,
        )
        .join("; "),
    ]),
  );
}
