/** Proposes to promote a standby automatically, where the scenario leaves that decision to responders. */
import { allComponentNames, ComponentNumbering } from "../../../model/parts.ts";
import { patchAt } from "../patch.ts";
import { procedureInstructions } from "./commands/settings.ts";
import type { ChangeCatalogEntry } from "./entry.ts";

export const automaticFailover: ChangeCatalogEntry = {
  id: "automatic-failover",
  title: "Fail over automatically",
  kind: "project",
  sideEffects:
    "The failover manager is assumed to fence the old primary, which takes a lock service with a vote in a third location. With asynchronous replication, each failover loses data.",
  propose: ({ model }) =>
    (model.data ?? [])
      .filter(({ members, failover }) => members.length > 1 && !failover.isAutomatic)
      .map(({ service, members: [primary] }) => {
        const { name, oneOf = name } = model.services[service];
        const fail = allComponentNames(model)[new ComponentNumbering(model).of(primary)];
        return {
          subject: name,
          title: `Fail ${name} over automatically`,
          // The patch removes `takes`, because the scenario's value describes the manual procedure. The
          // default for an automatic failover then applies.
          patch: patchAt(["services", oneOf], { "failover.by": "automatic", "failover.takes": null }),
          setting: procedureInstructions("Let a failover manager, such as Patroni, promote the standby."),
          hazard: {
            event: "the primary is demoted by mistake",
            lines: [{ fail, for: "10m" }],
            isFalseAlarm: true,
          },
        };
      }),
};
