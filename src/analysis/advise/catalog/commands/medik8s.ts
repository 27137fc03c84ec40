/** Builds the commands of a medik8s NodeHealthCheck. */
import type { ChangeInstructions } from "../../advice.ts";
import type { SiteCluster } from "../site.ts";
import { kubectlCreateCommand, kubectlPrefixForCluster, kubectlPrefixForNamespace } from "./kubectl.ts";
import { shellInstructions } from "./settings.ts";

const SOURCE = "https://github.com/medik8s/node-healthcheck-operator/blob/main/docs/configuration.md";

const NAMESPACE = "OPERATOR_NAMESPACE";

/** The ways in which a NodeHealthCheck can fence a node, each with its template. */
export const NODE_FENCING_REMEDIATIONS = [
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

/** Returns the commands that create a medik8s NodeHealthCheck with the given remediation template. */
export function nodeHealthCheckInstructions(
  cluster: SiteCluster,
  { apiVersion, kind, name }: (typeof NODE_FENCING_REMEDIATIONS)[number],
): ChangeInstructions {
  return shellInstructions(
    `a medik8s NodeHealthCheck with a ${kind}`,
    [
      "# This applies only if the medik8s operators are installed.",
      `${kubectlPrefixForNamespace(cluster, NAMESPACE)} get ${kind.toLowerCase()} \\\n  ${name}`,
      kubectlCreateCommand(
        kubectlPrefixForCluster(cluster),
        healthCheck({ apiVersion, kind, name, namespace: NAMESPACE }),
      ),
    ],
    SOURCE,
  );
}
