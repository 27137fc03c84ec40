/** Keys of 0.1.0 that are written otherwise now: what to write instead. */
import { isMap } from "./old.ts";
import { kindOf } from "./places.ts";

const AT_RUN = "say it when you run the scenario";

const KEYS: Readonly<Record<string, string>> = {
  name: "take it away: a scenario has the name of its file",
  replications: `${AT_RUN}: quorate run FILE --replications 400`,
  precision: `${AT_RUN}: quorate run FILE --precision 10%`,
  demandStep: "take it away: load changes every hour",
  size: "write `count`",
  units: "write `count`",
  ageing: "write `afr: [12%, 8%, 15%]`, by year of age",
  slow: "write `effect: {slow: {network: 50%}}`",
  commonCause: "write `hits: {beta: 10%}`",
  commonCauses: "say it of the failure: `chance: 10%, when: feed`, or `hits: {10%: rack}`",
  probability: "write `chance`",
  quorums: "say who votes at the service: `services: {kubernetes-api: {quorum: {etcd: control-plane}}}`",
  members: "write the group alone: `quorum: {etcd: control-plane}`",
  atLeast: "write how many before the name: `needs: 80% of worker`",
  hostedControlPlanes:
    "write instances `per` a service: `{per: tenant, count: 3}`, and `services: {tenant: {count: 20}}`",
  traces: "write `script: outages.csv`",
  groups: "leave `groups` out: hosts are named right below `hosts`",
  cores: "write `cpu`",
  clock: "take it away: reservations are in cores",
  boot: "write `start`",
  numaNodes: "write `numa`",
  cpuClass: "write `generation`",
  dedicatedCpu: "write `pinned`",
  reservation: "write `reserved`",
  limit: "take it away: instances use at most their CPU",
  otherTraffic: "say what is left for migrations: `network: 5Gbps`",
  storageNetwork: "take it away: rebuilds use the network of migrations",
  mistake: "say it of what fails: `{wrong-cable: {chance: 1%, when: patches, repair: 10m}}`",
  whenBack: "take it away: what is back in time spares what it has not hit yet",
  accessMode: "write `migration: none` if it cannot move while it runs",
  workingSet: "take it away: a fifth of the memory is taken to be written again and again",
  rules: "say it of the instances: `apart: host`, `spread: rack`, `in: compute`",
  admission: "write `spare: 1`",
  placement: "write `overcommit: {cpu: 4, memory: 1}`",
  maintenance:
    "of hosts write `changes: {patches: {to: prod, every: 30d}}`, beside the clusters; of anything else `failures: {work: {lifetime: 180d, repair: 10m}}`",
};

const IS_DEFAULT = "remove it: this is the default";

/** Keys whose replacement depends on their value. */
const BY_VALUE: Readonly<Record<string, (value: unknown) => string>> = {
  requires: (terms) => `write \`needs: ${needsOf(terms)}\``,
  level: (level) => `write \`kind: ${kindOf({ level })}\`, or nothing if the name says it`,
  randomFaults: (isOn) => (isOn === true ? IS_DEFAULT : "write `only: script`"),
  losesDisks: (isOn) => (isOn === false ? IS_DEFAULT : "write `effect: destroyed`"),
  crew: (name) => `write \`by: ${typeof name === "string" ? name : "nobody"}\``,
  crews: (crews) => {
    const all = Object.entries(isMap(crews) ? crews : { engineers: {} });
    const people = all.map(([name, crew]) => `${name}: {count: ${(isMap(crew) && crew.size) || 1}}`);
    return `write \`people: {${people.join(", ")}}\``;
  },
  diskLoss: (share) =>
    `write \`effect: {${typeof share === "string" ? share : "10%"}: destroyed, rest: down}\``,
  method: (name) => `write its name alone: \`recovery: ${name}\``,
};

/** What to write for a key that 0.1.0 had; undefined for any other. Examples refer to `cluster`. */
export function insteadOf(key: string, value: unknown, cluster = "prod"): string | undefined {
  if (Object.hasOwn(BY_VALUE, key)) return BY_VALUE[key](value);
  return Object.hasOwn(KEYS, key) ? KEYS[key].replace("to: prod", () => `to: ${cluster}`) : undefined;
}

/** `[{instances: worker, atLeast: 80%}]` as `80% of worker`. */
function needsOf(terms: unknown): string {
  const needs = [terms].flat().flatMap((term) => {
    if (!isMap(term)) return [String(term)];
    const { atLeast, ...kinds } = term;
    const names = Object.values(kinds).flat().join(" + ");
    return [atLeast === undefined ? names : `${atLeast} of ${names}`];
  });
  return needs.length === 1 ? needs[0] : `[${needs.join(", ")}]`;
}
