/** Lengthens the pause between the stages of a rollout that can go wrong. */
import { HOUR } from "../../../text/units.ts";
import { patchAt } from "../patch.ts";
import { procedureInstructions } from "./commands/settings.ts";
import type { ChangeCatalogEntry } from "./entry.ts";
import { rolloutEndsInTime } from "./rollouts.ts";

const HOURS = 3;

export const bakeTime: ChangeCatalogEntry = {
  id: "bake-time",
  title: "Wait longer between rollout stages",
  kind: "setting",
  actsOnSoftware: true,
  sideEffects: "Each rollout takes longer. The saving depends on how soon the scenario's bad changes show.",
  propose: ({ model }) =>
    model.changes
      .filter((_, index) => model.badChanges.some(({ change }) => change === index))
      .filter(({ stages, pause }) => stages.length > 1 && pause < HOURS * HOUR)
      .filter((change) => rolloutEndsInTime({ ...change, pause: HOURS * HOUR }))
      .map(({ name }) => ({
        subject: name,
        title: `Wait ${HOURS} h between the stages of ${name}`,
        patch: patchAt(["changes", name], { pause: `${HOURS}h` }),
        setting: procedureInstructions(
          `Pause for ${HOURS} h after each stage, and stop the rollout on an alert.`,
        ),
      })),
};
