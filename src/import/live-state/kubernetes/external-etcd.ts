/** Recognizes a control plane whose etcd may run on machines that the exports do not list. */
import type { LiveSite } from "../../../analysis/whatif/site.ts";
import type { ComponentRef } from "../../../model/services.ts";
import { transitiveDependencies } from "../../../model/structure/terms.ts";
import { valueAt } from "../../../scenario/paths.ts";
import { arrayOrEmpty } from "../../../text/json/values.ts";
import type { PodManifest } from "../../formats/workloads/schemas.ts";
import { shellCommandsOf } from "../../formats/workloads/software.ts";
import type { LiveCluster } from "./live-cluster.ts";

const LOOPBACK = ["localhost", "127.0.0.1", "[::1]"];

/**
 * For a control plane without etcd pods, records the assumption that etcd runs on the control plane's nodes.
 * Without pods, etcd is either external or a system service of the nodes. Talos and Kubespray use a system
 * service. No assumption is needed if one of the `apiServers` lists a node as an etcd member. `api` is the
 * index of the API's service.
 */
export function assumeStackedEtcd(
  { draft, nodes }: LiveCluster,
  api: number,
  apiServers: readonly PodManifest[],
): void {
  const ofNodes = [...nodes.keys()].flatMap(({ name, raw }) => [
    name,
    ...arrayOrEmpty(valueAt(raw, ["status", "addresses"])).map((each) => valueAt(each, ["address"])),
  ]);
  const members = apiServers
    .flatMap(({ spec }) => spec?.containers.flatMap(shellCommandsOf).flat() ?? [])
    .filter((word) => word.startsWith("--etcd-servers="));
  const isNamed = (address: unknown): boolean => members.some((urls) => urls.includes(`//${address}:`));
  if (apiServers.length === 0 || [...LOOPBACK, ...ofNodes].some(isNamed)) return;
  draft.assumptions.push({
    check: "quorum",
    unless: "etcd runs on other machines, as its lack of pods suggests",
    lift: (site) => withExternalEtcd(site, api),
  });
}

/** Replaces the members of the API's quorum with components that never fail. */
export function withExternalEtcd(site: LiveSite, api: number): LiveSite {
  const domains = [...site.model.domains];
  const quorums = [...site.model.quorums];
  const services = [...site.model.services];
  const addMember = (): ComponentRef => {
    const index = domains.length;
    domains.push({ name: `etcd member ${index}`, level: "software", effect: "down", requirements: [] });
    return { kind: "domain", index };
  };
  for (const { kind, index } of transitiveDependencies(site.model, { kind: "service", index: api })) {
    if (kind !== "quorum") continue;
    const { members } = quorums[index];
    quorums[index] = { ...quorums[index], members: members.map(addMember) };
    // The API still needs an API server on at least one of the machines that were the quorum's members.
    services[api] = { ...services[api], terms: [...services[api].terms, { need: 1, parts: members }] };
  }
  return { ...site, model: { ...site.model, domains, quorums, services } };
}
