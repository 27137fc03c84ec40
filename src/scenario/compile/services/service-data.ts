/** Compiles the data of services: primaries with their standbys, failover and backups. */
import { BACKUP_DEFAULTS, FAILOVER_MANAGER_POLICIES } from "../../../catalog/failover.ts";
import { fixed } from "../../../kernel/distributions.ts";
import type { FailoverSettings, ServiceData } from "../../../model/service-data.ts";
import type { ComponentRef, ServiceRequirement } from "../../../model/services.ts";
import { ConfigNode, ReadContext } from "../../schema/config-node.ts";
import type { NameAtPath } from "../../schema/reference.ts";
import { backupSchemaType as backupType } from "../../schema/service-data.ts";
import type { ServiceSpec } from "../../schema/services.ts";
import { type Compilation, NEVER } from "../compilation.ts";
import type { ComponentKind } from "../names.ts";

/** The maximum number of members of a replicated service, counting the primary and its standbys. */
const MEMBERS_MAX = 100;

/** The default backup settings for a service that specifies none. */
const ASSUMED_BACKUP = new ConfigNode(new ReadContext(), ["backup"], undefined, BACKUP_DEFAULTS).read(
  backupType,
);

/** The placeholder failover settings for a service without standbys, which never fails over. */
const NO_FAILOVER: FailoverSettings = {
  takes: NEVER,
  isAutomatic: true,
  crew: -1,
  needs: [],
  lease: NEVER,
  failureChance: 0,
  repair: NEVER,
  switchover: fixed(0),
  failback: Number.POSITIVE_INFINITY,
  isFenced: true,
};

/** Looks up the components that `name` refers to within one service's definition. */
export type ComponentLookup = (
  name: NameAtPath,
  kinds: readonly ComponentKind[],
  kindsText: string,
) => readonly ComponentRef[];

/** Returns the primary of the service `key`, followed by its standbys. */
export function primaryAndStandbysOf(
  compilation: Compilation,
  key: string,
  { primary = [], standbys = [], failover }: ServiceSpec,
  partsNamed: ComponentLookup,
): ComponentRef[] {
  const groups = [...primary, ...standbys].map((name) =>
    partsNamed(name, ["service", "instance", "host"], "instance group, host or service"),
  );
  // Remove duplicates, because `standbys` may name a group that includes the primary, as in `primary: pg-2`
  // with `standbys: pg`.
  const members = [...new Map(groups.flat().map((part) => [`${part.kind} ${part.index}`, part])).values()];
  const path = ["services", key, "primary"];
  if (members.length > MEMBERS_MAX)
    compilation.report(path, `a primary can have at most ${MEMBERS_MAX - 1} standbys; name fewer components`);
  else if (
    members.length === 1 &&
    !FAILOVER_MANAGER_POLICIES[failover?.manager ?? "generic"].needsStore &&
    groups.every((parts) => parts.length > 0)
  )
    compilation.report(
      path,
      'the primary has no standby; add "standbys", or write "needs" instead of "primary"',
    );
  return members;
}

/**
 * Returns the data of the service with the index `service`, or undefined if it has none: no primary, no
 * backup, and no instance on a datastore with asynchronous replication.
 */
export function compileServiceData(
  compilation: Compilation,
  service: number,
  spec: ServiceSpec,
  {
    members,
    terms,
  }: { readonly members: readonly ComponentRef[]; readonly terms: readonly ServiceRequirement[] },
  partsNamed: ComponentLookup,
): ServiceData | undefined {
  const { stores, groups, instances } = compilation;
  const lags = ({ kind, index }: ComponentRef): boolean => {
    const store = kind === "instance" ? stores[groups[instances[index].group].store] : undefined;
    return store?.kind === "replicated" && store.replication !== undefined;
  };
  if (spec.backup === undefined && !terms.some(({ parts }) => parts.some(lags))) return undefined;
  const { every, restore } = spec.backup ?? ASSUMED_BACKUP;
  return {
    service,
    members,
    replication: spec.replication ?? { mode: "synchronous" },
    failover: failoverOf(compilation, service, spec, partsNamed),
    backupEvery: every,
    restore,
  };
}

function failoverOf(
  compilation: Compilation,
  service: number,
  { failover }: ServiceSpec,
  partsNamed: ComponentLookup,
): FailoverSettings {
  if (failover === undefined) return NO_FAILOVER;
  const {
    takes,
    by,
    needs = [],
    promotionNeeds = [],
    lease,
    fails,
    repair,
    switchover,
    failback,
    fencing,
    ...ofManager
  } = failover;
  const { copies } = compilation;
  const teams = Object.keys(compilation.scenario.people ?? {});
  const words = ["automatic", "people"];
  const crew = copies.resolve(copies.teams, by, copies.enclosing({ kind: "service", index: service }));
  if (crew === undefined && !words.includes(by.name))
    compilation.reportUnknown(by.path, "team", by.name, [...words, ...teams]);
  const [locks, others] = [needs, promotionNeeds].map((names) =>
    names.flatMap((name) => partsNamed(name, ["service", "quorum"], "service or quorum")),
  );
  return {
    ...FAILOVER_MANAGER_POLICIES[failover.manager ?? "generic"],
    ...ofManager,
    takes,
    isAutomatic: by.name === "automatic",
    crew: crew ?? -1,
    needs: [...locks, ...others],
    locks,
    lease,
    failureChance: fails,
    repair,
    switchover,
    failback,
    isFenced: fencing,
  };
}

/**
 * Returns `data` with the Kubernetes API added to the failover's needs, if the database runs as pods and its
 * failover manager uses their cluster's API. An API that itself depends on the database is not added, because
 * it could not hold the database's lock. `dependsOn` tests whether one service needs another.
 */
export function withFailoverApiDependency(
  { clusters, groups, instances }: Compilation,
  data: ServiceData,
  dependsOn: (service: number, other: number) => boolean,
): ServiceData {
  const { needsStore, isOperator, isAutomatic, needs, locks = needs } = data.failover;
  const [first] = data.members;
  if (!needsStore || !isAutomatic || first?.kind !== "instance") return data;
  const { management, kubernetes } = clusters[groups[instances[first.index].group].cluster];
  const usesApi = kubernetes !== undefined && management >= 0 && (isOperator || locks.length === 0);
  if (!usesApi || dependsOn(management, data.service)) return data;
  const api: ComponentRef = { kind: "service", index: management };
  const others = needs.filter(({ kind, index }) => kind !== api.kind || index !== api.index);
  return { ...data, failover: { ...data.failover, needs: [api, ...others], locks: [api] } };
}
