/** Lists the arrays, links, monitors and lock stores that a model has only by assumption. */

import { assumedArrayName } from "../../../model/domains.ts";
import type { Model } from "../../../model/model.ts";
import type { AssumedComponent } from "../../../model/uncertainty/assumptions.ts";
import type { ResolvedScenario } from "../../load/load.ts";
import { formatKeyPath } from "../../paths.ts";
import { ASSUMED_LINK_NAME } from "./assumed-links.ts";
import { assumedLockName } from "./assumed-locks.ts";
import { storageSpecOf } from "./assumed-pauses.ts";

export function assumedComponents({ scenario }: ResolvedScenario, model: Model): AssumedComponent[] {
  const arrays = model.clusters.flatMap(({ name }): AssumedComponent | [] => {
    const domain = model.domains.findIndex((each) => each.name === assumedArrayName(name));
    const { storage, instances = {} } = scenario.clusters[name];
    const ofGroup = Object.values(instances).find((group) => group.storage?.isUndescribed)?.storage;
    const isOfCluster = ofGroup === undefined || storage.name === assumedArrayName(name);
    const setting = formatKeyPath(isOfCluster ? ["clusters", name, "storage"] : ofGroup.path);
    return domain < 0 ? [] : { kind: "array", domain, setting };
  });
  const links = model.domains.flatMap(({ name }, domain): AssumedComponent | [] =>
    name === ASSUMED_LINK_NAME ? { kind: "link", domain, setting: "domains.site-link" } : [],
  );
  const monitors = model.stores.flatMap((_, store): AssumedComponent | [] => {
    const spec = storageSpecOf(scenario, model, store);
    if (!spec?.store?.voting.areMonitorsAssumed) return [];
    return { kind: "monitors", store, setting: formatKeyPath([...spec.path, spec.name, "monitors"]) };
  });
  const locks = (model.data ?? []).flatMap(({ service: client }): AssumedComponent | [] => {
    const { name } = model.services[client];
    const service = model.services.findIndex((each) => each.name === assumedLockName(name));
    const setting = formatKeyPath(["services", name, "failover", "needs"]);
    return service < 0 ? [] : { kind: "lock", service, client, setting };
  });
  return [...arrays, ...links, ...monitors, ...locks];
}
