/**
 * Turns on Patroni's failsafe mode, which keeps the primary serving while the store that holds its leader
 * lock is down.
 */

import { locksNeededByPrimary } from "../../../model/service-data.ts";
import { patchAt } from "../patch.ts";
import { placeholderFor } from "./commands/real-objects.ts";
import { sh, shellInstructions } from "./commands/settings.ts";
import type { ChangeCatalogEntry } from "./entry.ts";

const SOURCE = "https://github.com/patroni/patroni/blob/master/docs/dcs_failsafe_mode.rst";

export const patroniFailsafe: ChangeCatalogEntry = {
  id: "patroni-failsafe",
  title: "Turn on Patroni's failsafe mode",
  kind: "setting",
  sideEffects:
    "Every member needs Patroni 3.0 or later. Without the lock, the primary still stops if a standby does not answer, and no failover is possible.",
  propose: ({ model: { data = [], services } }) =>
    data
      .filter(
        ({ failover }) =>
          !failover.isOperator &&
          failover.isAutomatic &&
          locksNeededByPrimary(failover).length > 0 &&
          !failover.failsafe,
      )
      .map(({ service }) => {
        const { name, oneOf = name } = services[service];
        return {
          subject: name,
          title: `Turn on Patroni's failsafe mode for ${name}`,
          patch: patchAt(["services", oneOf], { "failover.failsafe": true }),
          setting: shellInstructions(
            "failsafe_mode (only with Patroni)",
            [sh`patronictl edit-config -s failsafe_mode=true -- ${placeholderFor(name)}`],
            SOURCE,
          ),
        };
      }),
};
