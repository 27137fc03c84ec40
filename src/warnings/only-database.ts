/**
 * Identifies an application's only database, so that quorate does not suggest making the call to it optional.
 */
import { isNonDatabaseStore, softwareKindByName } from "../catalog/stateful-software.ts";
import type { Model } from "../model/model.ts";
import { directlyNeededComponents } from "../model/structure/terms.ts";
import type { EstateValueLookup } from "../scenario/load/imported-values.ts";

/**
 * Returns the services in `reached` that represent the application's only database, such as a database
 * cluster and one of its pods. If the application has no database, a cache or broker counts as its database.
 * The result is empty if there are several databases.
 */
export function servicesOfSoleDatabase(
  model: Model,
  reached: readonly number[],
  imported: EstateValueLookup | undefined,
): number[] {
  const stores = reached.flatMap((index) => {
    const { name } = model.services[index];
    const parts = directlyNeededComponents(model, { kind: "service", index });
    const member = parts.find(({ kind }) => kind === "instance");
    const group = member && model.groups[model.instances[member.index].group].name;
    const [cluster, key] = group?.split("/") ?? [];
    const runs = imported?.at(["clusters", cluster, "instances", key, "runs"]);
    const hasPrimary = model.data?.some(({ service }) => service === index);
    const isStore =
      runs === undefined
        ? softwareKindByName(name) === "store"
        : runs === "store" || runs === "ephemeral-store";
    return isStore || hasPrimary ? { index, name, group: group ?? name } : [];
  });
  const databases = stores.filter(({ name }) => !isNonDatabaseStore(name));
  const candidates = databases.length > 0 ? databases : stores;
  return new Set(candidates.map(({ group }) => group)).size === 1 ? candidates.map(({ index }) => index) : [];
}
