/** Makes a primary wait for a standby before it acknowledges a write. */
import { patchAt } from "../patch.ts";
import type { CatalogEntry } from "./entry.ts";
import { placeholderFor } from "./real-objects.ts";
import { SOURCES, sh, shell } from "./settings.ts";

export const synchronousReplication: CatalogEntry = {
  id: "synchronous-replication",
  title: "Replicate synchronously",
  kind: "project",
  sideEffects:
    "Every commit waits for a round trip to a standby, and writes stall briefly when that standby fails. The command is for Patroni.",
  propose: ({ model: { data = [], services } }) =>
    data
      .filter(({ members, replication }) => members.length > 1 && replication.mode !== "synchronous")
      .map(({ service }) => {
        const { name, oneOf = name } = services[service];
        return {
          subject: name,
          title: `Replicate ${name} synchronously`,
          patch: patchAt(["services", oneOf], { replication: "synchronous" }),
          setting: shell(
            "synchronous_mode (only with Patroni)",
            [
              "# This applies only if Patroni manages the database.",
              sh`patronictl edit-config -s synchronous_mode=true -- ${placeholderFor(name)}`,
            ],
            SOURCES.patroni,
          ),
        };
      }),
};
