/** Recognizes the tools that install a workload, and that would undo a change made with kubectl. */
import { arrayOrEmpty, objectOrEmpty, trimmedTextOrEmpty } from "../../../text/json/values.ts";
import { sanitizeForDisplay } from "../../files/table.ts";
import type { PodLabels } from "./schemas.ts";

/**
 * The tools that install workloads. Each entry has the tool, its term for an installation, and the label or
 * annotation keys that hold the installation's name. A tool precedes any tool that it drives, so Flux
 * precedes Helm.
 */
const TOOLS: readonly (readonly [tool: string, noun: string, keys: readonly string[]])[] = [
  ["Argo CD", "application", ["argocd.argoproj.io/instance", "argocd.argoproj.io/tracking-id"]],
  ["Flux", "HelmRelease", ["helm.toolkit.fluxcd.io/name"]],
  ["Flux", "Kustomization", ["kustomize.toolkit.fluxcd.io/name"]],
  ["Rancher or k3s", "owner", ["objectset.rio.cattle.io/owner-name", "objectset.rio.cattle.io/id"]],
  ["Helm", "release", ["meta.helm.sh/release-name"]],
  ["Helm", "chart", ["helm.sh/chart", "chart"]],
];

/** Returns what manages the unparsed workload `raw`, such as "Helm (release shop)". */
export function managingToolOf(raw: unknown, podLabels: PodLabels): string | undefined {
  const { labels, annotations, ownerReferences } = objectOrEmpty(objectOrEmpty(raw).metadata);
  const [owner] = arrayOrEmpty(ownerReferences).map(objectOrEmpty);
  if (owner !== undefined)
    return sanitizeForDisplay(
      `an operator (${trimmedTextOrEmpty(owner.kind)} ${trimmedTextOrEmpty(owner.name)})`,
    );
  const marks = { ...podLabels, ...objectOrEmpty(labels), ...objectOrEmpty(annotations) };
  for (const [tool, noun, keys] of TOOLS) {
    // The tracking ID of Argo CD begins with the name of the application.
    const [name] =
      keys
        .map((key) => trimmedTextOrEmpty(marks[key]))
        .find(Boolean)
        ?.split(":") ?? [];
    if (name) return sanitizeForDisplay(`${tool} (${noun} ${name})`);
  }
  const manager = trimmedTextOrEmpty(marks["app.kubernetes.io/managed-by"] ?? marks.heritage);
  return manager === "" || /^(kubectl|kustomize)/i.test(manager) ? undefined : sanitizeForDisplay(manager);
}
