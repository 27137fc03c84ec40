/** Makes a primary wait for a standby before it acknowledges a write. */

import type { FailoverManager } from "../../../model/service-data.ts";
import type { ChangeInstructions } from "../advice.ts";
import { patchAt } from "../patch.ts";
import { placeholderFor } from "./commands/real-objects.ts";
import { DOCUMENTATION_URLS, procedureInstructions, sh, shellInstructions } from "./commands/settings.ts";
import type { ChangeCatalogEntry } from "./entry.ts";

function settingOf(manager: FailoverManager | undefined, cluster: string): ChangeInstructions {
  if (manager === "patroni")
    return shellInstructions(
      "synchronous_mode (only with Patroni)",
      [sh`patronictl edit-config -s synchronous_mode=true -- ${cluster}`],
      DOCUMENTATION_URLS.patroni,
    );
  if (manager !== "cloudnative-pg")
    return procedureInstructions(
      "Turn on synchronous replication. To get the command, set failover.manager in the scenario.",
    );
  // With `dataDurability: preferred`, the primary keeps accepting writes without its standbys, as it does in
  // the simulation.
  const synchronous = { method: "any", number: 1, dataDurability: "preferred" };
  const patch = JSON.stringify({ spec: { postgresql: { synchronous } } });
  const command = [
    sh`kubectl -n NAMESPACE patch ${`clusters.postgresql.cnpg.io/${cluster}`}`,
    sh`--type merge -p ${patch}`,
  ];
  return shellInstructions(
    "postgresql.synchronous (only with CloudNativePG)",
    [command.join(" \\\n  ")],
    DOCUMENTATION_URLS.cloudNativePg,
  );
}

export const synchronousReplication: ChangeCatalogEntry = {
  id: "synchronous-replication",
  title: "Replicate synchronously",
  kind: "project",
  sideEffects:
    "Every commit waits for a round trip to a standby, and writes stall briefly when that standby fails.",
  propose: ({ model: { data = [], services } }) =>
    data
      .filter(({ members, replication }) => members.length > 1 && replication.mode !== "synchronous")
      .map(({ service, failover }) => {
        const { name, oneOf = name } = services[service];
        return {
          subject: name,
          title: `Replicate ${name} synchronously`,
          patch: patchAt(["services", oneOf], { replication: "synchronous" }),
          setting: settingOf(failover.manager, placeholderFor(name)),
        };
      }),
};
