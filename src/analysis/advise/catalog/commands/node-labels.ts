/** Builds the commands that give Kubernetes nodes the label of their location. */
import { groupByKey } from "../../../../text/format/grouped.ts";
import { type SiteCluster, withoutClusterPrefix } from "../site.ts";
import { kubectlPrefixForCluster } from "./kubectl.ts";
import { lineWrappedShellCommand } from "./settings.ts";

export const HOSTNAME_LABEL_KEY = "kubernetes.io/hostname";
export const ZONE_LABEL_KEY = "topology.kubernetes.io/zone";

/** Returns the node label for `level`, which is "host", "hypervisor" or a kind of location. */
export function topologyKeyForLevel({ real }: SiteCluster, level: string): string {
  if (level === "host") return HOSTNAME_LABEL_KEY;
  return real.labelFor(level) ?? (level === "zone" ? ZONE_LABEL_KEY : level);
}

/**
 * Returns the commands that set the label `key` on each node to the node's location at `level`, such as its
 * rack. Returns no commands if the nodes already have that label.
 */
export function nodeLocationLabelCommands(
  cluster: SiteCluster,
  level: string,
  key = topologyKeyForLevel(cluster, level),
): string[] {
  const { real, hostNames, below } = cluster;
  if (level === "host" || real.labelFor(level) === key) return [];
  const { places = [] } = (below ?? cluster).locations.find((each) => each.level === level) ?? {};
  const placeOfHost = new Map(places.flatMap(({ name, hosts }) => hosts.map((host) => [host, name])));
  const valueAt = (node: string): string => {
    const { on } = real.host(node);
    const host = below === undefined ? node : on && withoutClusterPrefix(on);
    // An unknown location becomes a placeholder in angle brackets, which the API server rejects until the
    // user replaces it.
    return (
      (host && (level === "hypervisor" ? host : placeOfHost.get(host))) ??
      `<${level.toUpperCase()}_OF_${node}>`
    );
  };
  return [
    "# Label the nodes first. This stops if a node has another value.",
    ...(below === undefined ? [] : ["# Check where each VM runs now, and update its label when it moves."]),
    ...groupByKey(hostNames, valueAt).map(([value, nodes]) =>
      lineWrappedShellCommand(`${kubectlPrefixForCluster(cluster)} label`, [
        ...real.hostNames(nodes).map((node) => `node/${node}`),
        `${key}=${value}`,
      ]),
    ),
  ];
}
