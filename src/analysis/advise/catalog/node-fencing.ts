/** Deploys a medik8s NodeHealthCheck, which fences a failed KubeVirt node so that its VMs restart. */
import { patchAt } from "../patch.ts";
import type { CatalogEntry } from "./entry.ts";
import { managementOutage } from "./hazards.ts";
import { create, kubectlFor, kubectlIn } from "./kubectl.ts";
import { shell } from "./settings.ts";

const SOURCE = "https://github.com/medik8s/node-healthcheck-operator/blob/main/docs/configuration.md";

const NAMESPACE = "OPERATOR_NAMESPACE";

const REMEDIATIONS = [
  {
    option: "self-remediation",
    words: "self-remediation",
    apiVersion: "self-node-remediation.medik8s.io/v1alpha1",
    kind: "SelfNodeRemediationTemplate",
    name: "self-node-remediation-automatic-strategy-template",
  },
  {
    option: "fence-agent",
    words: "a fence agent",
    apiVersion: "fence-agents-remediation.medik8s.io/v1alpha1",
    kind: "FenceAgentsRemediationTemplate",
    name: "TEMPLATE",
  },
];

function healthCheck(remediationTemplate: object): object {
  const selector = { matchExpressions: [{ key: "kubernetes.io/hostname", operator: "Exists" }] };
  return {
    apiVersion: "remediation.medik8s.io/v1alpha1",
    kind: "NodeHealthCheck",
    metadata: { name: "nodes" },
    spec: { selector, minHealthy: "51%", remediationTemplate },
  };
}

export const nodeFencing: CatalogEntry = {
  id: "node-fencing",
  title: "Fence failed nodes automatically",
  kind: "project",
  sideEffects:
    "A healthy node that loses its management network is rebooted. A fence agent needs a template with each node's BMC. medik8s advises separate checks for workers and control-plane nodes.",
  propose: (site) =>
    site.vmClusters
      .filter(({ product, recovery }) => product === "kubevirt" && recovery.by !== "automatic")
      .flatMap((cluster) =>
        REMEDIATIONS.map(({ option, words, ...template }) => ({
          subject: cluster.name,
          option,
          title: `Fence failed nodes of ${cluster.name} with ${words}`,
          patch: patchAt(cluster.path, { recovery: option }),
          setting: shell(
            `a NodeHealthCheck with a ${template.kind}`,
            [
              "# This applies only if the medik8s operators are installed.",
              `${kubectlIn(cluster, NAMESPACE)} get ${template.kind.toLowerCase()} \\\n  ${template.name}`,
              create(kubectlFor(cluster), healthCheck({ ...template, namespace: NAMESPACE })),
            ],
            SOURCE,
          ),
          hazard: managementOutage(site, cluster),
        })),
      ),
};
