/** Finds the nodes of a Kubernetes control plane, and the store in which it keeps its state. */
import type { KubernetesNode } from "../node.ts";

type Labels = Readonly<Record<string, string>>;

interface NodeEvidence {
  readonly metadata: { readonly name: string; readonly labels: Labels; readonly annotations: Labels };
  readonly spec?: { readonly taints: readonly { readonly key: string }[] } | null;
  readonly status?: { readonly nodeInfo?: { readonly kubeletVersion?: string } } | null;
}

type ControlPlaneFacts = Pick<KubernetesNode, "role" | "datastore" | "isManaged">;

const MICROK8S_LABEL = "node.kubernetes.io/microk8s-controlplane";
/** The number of dqlite's voters once MicroK8s has that many nodes (MicroK8s manual, High Availability). */
export const DQLITE_VOTERS = 3;
/** Matches the node labels of EKS, GKE, AKS and other services whose provider runs the control plane. */
const MANAGED_LABEL =
  /^(eks\.amazonaws\.com|kubernetes\.azure\.com|doks\.digitalocean\.com|lke\.linode\.com|k8s\.scaleway\.com|oke\.oraclecloud\.com|ibm-cloud\.kubernetes\.io|hypershift\.openshift\.io|worker\.gardener\.cloud)\/|^cloud\.google\.com\/gke-/;

/** Returns a function that gives the role of each of a cluster's `nodes`. */
export function nodeRoleFinder(nodes: readonly NodeEvidence[]): (node: NodeEvidence) => ControlPlaneFacts {
  const servers = new Set(nodes.filter(isServer));
  const members = nodes.filter((node) => hasRole(node, "etcd"));
  const datastore = members.length === 0 ? datastoreOf([...servers]) : undefined;
  const byName = [...servers].sort((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1));
  // If no node has the etcd role, the store runs on the servers. No export says which of them vote in dqlite.
  const assumed =
    datastore === "database" ? [] : datastore === "dqlite" ? byName.slice(0, DQLITE_VOTERS) : byName;
  const voters = new Set(members.length > 0 ? members : assumed);
  return (node) => {
    const isManaged = Object.keys(node.metadata.labels).some((key) => MANAGED_LABEL.test(key));
    if (!servers.has(node)) return { role: voters.has(node) ? "etcd-member" : "worker", isManaged };
    return { role: voters.has(node) ? "control-plane" : "api-server", datastore };
  };
}

function isServer(node: NodeEvidence): boolean {
  return (
    ["control-plane", "controlplane", "master"].some((role) => hasRole(node, role)) ||
    MICROK8S_LABEL in node.metadata.labels
  );
}

function hasRole({ metadata: { labels }, spec }: NodeEvidence, role: string): boolean {
  const key = `node-role.kubernetes.io/${role}`;
  if (key in labels) return labels[key] !== "false";
  return labels["kubernetes.io/role"] === role || Boolean(spec?.taints.some((taint) => taint.key === key));
}

/** K3s and RKE2 give their servers the etcd role whenever they embed etcd. */
function datastoreOf(servers: readonly NodeEvidence[]): KubernetesNode["datastore"] {
  if (servers.some(({ metadata }) => MICROK8S_LABEL in metadata.labels)) return "dqlite";
  const settings = servers.flatMap(({ metadata }) =>
    Object.entries(metadata.annotations).filter(([key]) => /^(k3s|rke2)\.io\/node-(args|env)$/.test(key)),
  );
  if (settings.some(([, value]) => /datastore.endpoint/i.test(value))) return "database";
  const isK3s =
    settings.length > 0 || servers.some(({ status }) => status?.nodeInfo?.kubeletVersion?.includes("+k3s"));
  return isK3s && servers.length > 1 ? "etcd or database" : undefined;
}
