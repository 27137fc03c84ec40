/** Gives a team an on-call rotation, or a faster one. */
import { lognormalWithQuantile, mean } from "../../../kernel/distributions.ts";
import { patchAt } from "../patch.ts";
import { procedureInstructions } from "./commands/settings.ts";
import type { ChangeCatalogEntry } from "./entry.ts";

/**
 * The response time that escalation is assumed to achieve, in scenario syntax. `RESPONSE_MEAN` is its mean in
 * seconds.
 */
const RESPONSE = { median: "15m", p95: "1h" };
const RESPONSE_MEAN = mean(lognormalWithQuantile(900, 0.95, 3600));

export const onCall: ChangeCatalogEntry = {
  id: "on-call",
  title: "Answer pages outside working hours in 15 min",
  kind: "staff",
  actsOnSoftware: true,
  sideEffects:
    "The response time, a median of 15 min and a p95 of 1 h, is an assumption. The rotation needs enough people, and on-call pay.",
  propose: ({ model }) =>
    model.crews.flatMap(({ name, hours, response, onCall }) => {
      const key = hours === undefined ? "response" : "onCall";
      // If a team has neither working hours nor a response time, its repair times already include the
      // response, so no change is proposed.
      const current = hours === undefined ? response && mean(response) : onCall ? mean(onCall) : Infinity;
      if (current === undefined || current <= 1.25 * RESPONSE_MEAN) return [];
      return {
        subject: name,
        title:
          current === Infinity
            ? `Put ${name} on call, with a 15 min response`
            : `Shorten the on-call response of ${name} to 15 min`,
        patch: patchAt(["people", name], { [key]: RESPONSE }),
        setting: procedureInstructions(
          "Page around the clock, with escalation. The 15 min is an assumed median.",
        ),
      };
    }),
};
