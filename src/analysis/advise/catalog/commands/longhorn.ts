/** Builds commands for Longhorn. */

import type { SiteCluster } from "../site.ts";
import { kubectlPatchCommand, kubectlPrefixForNamespace } from "./kubectl.ts";

/** Returns the kubectl command that sets the Longhorn setting `name` to `value`. */
export function longhornPatchCommand(cluster: SiteCluster, name: string, value: string): string {
  const kubectl = kubectlPrefixForNamespace(cluster, "longhorn-system");
  return kubectlPatchCommand({ kubectl, object: `settings.longhorn.io \\\n  ${name}` }, "merge", { value });
}
