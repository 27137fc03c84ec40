/**
 * What a platform brings along: a cluster that names no `management` gets the platform's own, as facts that a scenario can
 * change key by key. Clusters of a platform that has one for all (vCenter) share that of the first.
 */
import { type Facts, fact, lay } from "../../catalog/fact.ts";
import { PLATFORMS } from "../../catalog/platforms/index.ts";
import { isMap, mapValues, type RawMap, valueAt } from "../paths.ts";

const NAME = "management-plane";

/** Facts from the top of a scenario, for what was written of it. */
export function managementOf({ clusters, services }: RawMap): Facts {
  const shared = new Map<string, string>();
  let facts: Facts = {};
  for (const [cluster, written] of Object.entries(isMap(clusters) ? clusters : {})) {
    if (!isMap(written)) continue;
    const name = isMap(written.platform) ? Object.keys(written.platform)[0] : written.platform;
    const platform = PLATFORMS.find((known) => known.name === name);
    if (platform?.management === undefined) continue;
    const { isShared, instances = {}, controllers, needs, quorum = {} } = platform.management;
    const voters = controllers === undefined ? cluster : `${cluster}/controllers`;
    const service: Facts = needs
      ? { needs: fact(`${cluster}/${needs.value}`, needs.source) }
      : { quorum: mapValues(quorum, (source) => fact(voters, source)) };
    const known = shared.get(platform.name);
    const management = known ?? (Object.hasOwn(facts, "services") ? `${cluster}-${NAME}` : NAME);
    // The default name, written out, means the default unless the scenario defines a service of that name itself.
    const isDefined = ["needs", "quorum"].some((key) => valueAt(services, [management, key]) !== undefined);
    if (written.management !== undefined && (written.management !== management || isDefined)) continue;
    if (isShared) shared.set(platform.name, management);
    facts = lay(facts, {
      clusters: {
        [cluster]: {
          management: fact(management, `the built-in management plane of ${platform.title}`),
          ...(known === undefined && { instances }),
        },
      },
      ...(known === undefined && { services: { [management]: service } }),
    });
  }
  return facts;
}
