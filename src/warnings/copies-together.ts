/** Copies on different hosts that can all be in one place, though a witness elsewhere is to judge between places. */
import type { Model } from "../model/model.ts";
import type { ReplicatedStore } from "../model/stores.ts";
import { allAround } from "../scenario/compile/domains.ts";
import type { Resolved } from "../scenario/index.ts";
import { pathText } from "../scenario/paths.ts";
import { KINDS } from "../scenario/schema/kinds.ts";
import type { ScenarioFinding } from "./scenario-finding.ts";

/** The largest first. */
const PLACES = Object.keys(KINDS).filter((kind) => KINDS[kind].isPlace);

export function copiesTogether({ scenario, values }: Resolved, model: Model): ScenarioFinding[] {
  const said = new Set(values.flatMap(({ path, origin }) => (origin === "set by you" ? [path] : [])));
  return Object.entries(scenario.clusters).flatMap(([cluster, { storage, instances = {} }]) => {
    const all = [storage, ...Object.values(instances).flatMap((group) => group.storage ?? [])];
    return all.flatMap(({ name, path }): ScenarioFinding[] => {
      const store = model.stores.find((one) => one.name === `${cluster}/${name}`);
      if (store?.kind !== "replicated" || store.witnessAt === undefined) return [];
      const place = PLACES.find((kind) => isStretched(model, store, kind));
      if (place === undefined || said.has(pathText([...path, name, "apart"]))) return [];
      return [{ code: "replicas-not-stretched", parts: [store.name], figures: { domain_kind: place }, path }];
    });
  });
}

/** Whether there is a place of a kind for each copy, and some have several of the hosts that copies can be on. */
function isStretched(
  { hosts, domains }: Model,
  { placeOfHost, replicas }: ReplicatedStore,
  kind: string,
): boolean {
  const holders = hosts.filter((_, host) => placeOfHost[host] >= 0);
  const places = holders.map(({ requirements }) =>
    requirements
      .flatMap((one) => one.domains)
      .flatMap((domain) => [domain, ...allAround(domains, domain)])
      .find((domain) => domains[domain].level === kind),
  );
  const count = new Set(places).size;
  return !places.includes(undefined) && count >= replicas && count < holders.length;
}
