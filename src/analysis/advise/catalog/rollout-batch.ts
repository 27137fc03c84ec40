/** Makes a rollout take one host or VM out of service at a time. */
import { patchAt } from "../patch.ts";
import { procedureInstructions } from "./commands/settings.ts";
import type { ChangeCatalogEntry } from "./entry.ts";
import { rolloutEndsInTime } from "./rollouts.ts";

export const rolloutBatch: ChangeCatalogEntry = {
  id: "rollout-batch",
  title: "Roll out to one target at a time",
  kind: "setting",
  actsOnSoftware: true,
  sideEffects: "Each rollout takes longer, so security patches reach the last target later.",
  propose: ({ model }) =>
    model.changes
      .filter(({ atOnce, stages }) => atOnce > 1 && stages.some(({ subjects }) => subjects.length > 1))
      .filter((change) => rolloutEndsInTime({ ...change, atOnce: 1 }))
      .map(({ name }) => ({
        subject: name,
        title: `Roll out ${name} to one target at a time`,
        patch: patchAt(["changes", name], { atOnce: 1 }),
        setting: procedureInstructions("Set the rollout's batch size (maxUnavailable, serial) to 1."),
      })),
};
