/** The schema of services: their dependencies, quorums and SLOs. */

import { DEPRECATED_KEY_SPELLINGS } from "../renamed-keys.ts";
import { failureModesTypeFor } from "./failures.ts";
import { map, mapOfNamedEntries, rejectSingleValue } from "./maps.ts";
import { moneyTypeFor } from "./money.ts";
import { sloListType } from "./objectives.ts";
import { QUORUM_KEYS, type QuorumSpec, quorumMembersType, readServiceQuorums } from "./quorums.ts";
import { componentReferenceListType, nameAtPathType } from "./reference.ts";
import { SERVICE_DATA_KEYS, withServiceDataDefaults } from "./service-data.ts";
import { durationDistribution } from "./time.ts";
import { count, flag, list, optional, type SchemaType, type SchemaValueOf, text, word } from "./type.ts";

const keys = map({
  count: optional(
    count(1, 1000),
    "number of identical services (tenant-1, tenant-2, ...), each with its `per` instances",
  ),
  per: optional(
    nameAtPathType,
    "creates `count` services in each location, whose names mean the nearest match",
  ),
  needs: optional(
    componentReferenceListType,
    "dependencies, all of which are required; each can be k-of-n: `needs: 80% of worker`",
  ),
  calls: optional(
    mapOfNamedEntries(word("required", "optional", "assumed"), "services", "{db: required}"),
    "services that it calls, which may call it in turn: `calls: {db: required, ads: optional}`; an `assumed` call counts as required, and results say how much rests on it",
  ),
  role: optional(
    word("entry", "internal"),
    "among services without an SLO, an `entry` point leads results and advice, and an `internal` service comes last",
  ),
  application: optional(
    list(text),
    "the application that it is a part of, which an import records: `application: shop`; an `entry` point is assumed to call the other parts that no entry point requires, and by default belongs to the applications of the services that it requires",
  ),
  quorum: optional(
    mapOfNamedEntries(quorumMembersType, "quorums", "{etcd: control-plane}"),
    "quorums, each needing a majority of its members up and reachable: `quorum: {etcd: control-plane}`",
  ),
  ...QUORUM_KEYS,
  ...SERVICE_DATA_KEYS,
  rebuild: optional(
    durationDistribution,
    "time to rebuild a quorum from its survivors, or from backup if there are none; by default that of the quorum's kind",
  ),
  failures: optional(failureModesTypeFor("service"), "failure modes of the service itself"),
  coldStandby: {
    ...optional(flag, "whether the service is not in use, so that its outages do not reveal latent faults"),
    formerly: DEPRECATED_KEY_SPELLINGS.coldStandby,
  },
  objective: optional(
    sloListType,
    "SLO: availability in the long run, per window or per year, and a limit on degraded time",
  ),
  downtime: optional(moneyTypeFor("per time"), "cost of downtime: `downtime: 10 kEUR/h`"),
});

export interface ServiceSpec extends Omit<SchemaValueOf<typeof keys>, "quorum"> {
  readonly quorum: Readonly<Record<string, QuorumSpec>> | undefined;
}

export const serviceType: SchemaType<ServiceSpec> = {
  ...keys,
  read: (node) => {
    // If the user wrote a single value instead of a map, the error suggests a fix. Validate that fix against
    // `serviceType`, because `keys` alone would also allow suggestions of keys that are valid only with a
    // quorum.
    rejectSingleValue(node, serviceType);
    const values = keys.read(withServiceDataDefaults(node));
    if (node.at("quorum").isAbsent)
      for (const key of Object.keys(QUORUM_KEYS))
        if (node.at(key).written !== undefined)
          node.report(
            `"${key}" applies only to a service with a "quorum"; move it there, or remove it`,
            [key],
            true,
          );
    return { ...values, quorum: values.quorum && readServiceQuorums(node, values.quorum, values) };
  },
};
