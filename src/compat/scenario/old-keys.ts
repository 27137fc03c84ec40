/** Suggests the current replacement for each scenario key of release 0.1.0 that has changed. */
import { isMap } from "./old.ts";
import { currentDomainKindOf } from "./places.ts";

/** The advice to show to a user who writes a scenario key of release 0.1.0. */
interface KeyAdvice {
  readonly text: string;
  /** The key that replaces the 0.1.0 key, if the replacement goes in the same place in the scenario. */
  readonly key?: string;
  /**
   * The value that the user should give the replacement `key` in the scenario file, as YAML. If absent, the
   * user can keep the value of the 0.1.0 key.
   */
  readonly yaml?: string;
}

/**
 * Returns advice of the form "write `key: yaml`" for replacing an obsolete scenario key. `yaml` is omitted if
 * the value stays the same, and `remark` is appended to the text.
 */
function write(key: string, yaml?: string, remark = ""): KeyAdvice {
  return { text: `write \`${key}${yaml === undefined ? "" : `: ${yaml}`}\`${remark}`, key, yaml };
}

const AT_RUN = "specify it on the command line";

const KEYS: Readonly<Record<string, KeyAdvice | string>> = {
  name: "remove it, because a scenario is named after its file",
  replications: `${AT_RUN}: quorate run FILE --replications 400`,
  precision: `${AT_RUN}: quorate run FILE --precision 10%`,
  demandStep: "remove it, because demand always changes hourly",
  size: write("count"),
  units: write("count"),
  ageing: write("afr", "[12%, 8%, 15%]", ", with one rate per year of age"),
  slow: write("effect", "{slow: {network: 50%}}"),
  commonCause: write("hits", "{beta: 10%}"),
  commonCauses: "specify it on the failure mode: `chance: 10%, when: feed`, or `hits: {10%: rack}`",
  probability: write("chance"),
  quorums: "specify the quorum on the service: `services: {kubernetes-api: {quorum: {etcd: control-plane}}}`",
  members: "name the instance group directly: `quorum: {etcd: control-plane}`",
  atLeast: "put the amount before the name: `needs: 80% of worker`",
  hostedControlPlanes:
    "define instances with `{per: tenant, count: 3}`, and add `services: {tenant: {count: 20}}`",
  traces: write("script", "outages.csv"),
  groups: "remove this level, and put the host groups directly under `hosts`",
  cores: write("cpu"),
  clock: "remove it, because reservations are now in cores",
  boot: write("start"),
  numaNodes: write("numa"),
  cpuClass: write("generation"),
  dedicatedCpu: write("pinned"),
  reservation: write("reserved"),
  limit: "remove it, because instances can always use all of their vCPUs",
  otherTraffic: "specify the bandwidth that remains for migration: `network: 5Gbps`",
  storageNetwork: "remove it, because rebuilds share the migration network",
  mistake:
    "specify operator errors as failure modes of the component: `{wrong-cable: {chance: 1%, when: patches, repair: 10m}}`",
  whenBack: "remove it, because pending failures are always canceled when their trigger recovers",
  accessMode: write("migration", "none", " if the instance cannot be live-migrated"),
  rules: "specify placement rules on the instances: `apart: host`, `spread: rack`, `in: compute`",
  admission: write("spare", "1"),
  placement: write("overcommit", "{cpu: 4, memory: 1}"),
};

const IS_DEFAULT = "remove it, because this is the default";

/**
 * Functions that suggest the replacement for a 0.1.0 scenario key, for keys whose replacement depends on the
 * key's value or on the cluster's name.
 */
const BY_VALUE: Readonly<Record<string, (value: unknown, cluster: string) => KeyAdvice | string>> = {
  requires: (terms) => write("needs", needsOf(terms)),
  level: (level) =>
    write("kind", currentDomainKindOf({ level }), ", or omit it if the name implies the kind"),
  randomFaults: (isOn) => (isOn === true ? IS_DEFAULT : write("only", "script")),
  losesDisks: (isOn) => (isOn === false ? IS_DEFAULT : write("effect", "destroyed")),
  crew: (name) => write("by", typeof name === "string" ? name : "nobody"),
  crews: (crews) => {
    const teams = Object.entries(isMap(crews) ? crews : { engineers: {} });
    const people = teams.map(([name, crew]) => `${name}: {count: ${(isMap(crew) && crew.size) || 1}}`);
    return write("people", `{${people.join(", ")}}`);
  },
  diskLoss: (share) =>
    write("effect", `{${typeof share === "string" ? share : "10%"}: destroyed, rest: down}`),
  method: (name) => write("recovery", String(name)),
  maintenance: (_, cluster) =>
    `for hosts, add \`changes: {patches: {to: ${cluster}, every: 30d}}\` at the top level; for other components, add \`failures: {work: {lifetime: 180d, repair: 10m}}\``,
};

/**
 * Suggests what to write instead of the 0.1.0 scenario key `key`, or returns undefined for other keys.
 * Examples in the suggestion use the cluster name `cluster`.
 */
export function replacementForOldKey(key: string, value: unknown, cluster = "prod"): KeyAdvice | undefined {
  if (!Object.hasOwn(BY_VALUE, key) && !Object.hasOwn(KEYS, key)) return undefined;
  const advice = Object.hasOwn(BY_VALUE, key) ? BY_VALUE[key](value, cluster) : KEYS[key];
  return typeof advice === "string" ? { text: advice } : advice;
}

/**
 * Converts 0.1.0 service requirements such as `[{instances: worker, atLeast: 80%}]` to the current notation,
 * `80% of worker`.
 */
function needsOf(terms: unknown): string {
  const needs = [terms].flat().flatMap((term) => {
    if (!isMap(term)) return [String(term)];
    const { atLeast, ...kinds } = term;
    const names = Object.values(kinds).flat().join(" + ");
    return [atLeast === undefined ? names : `${atLeast} of ${names}`];
  });
  return needs.length === 1 ? needs[0] : `[${needs.join(", ")}]`;
}
