/** Compiles responder teams: their size, working hours, response times and alerting. */
import { RESPONDER_TIMES } from "../../catalog/platforms/server.ts";
import { type Distribution, lognormalWithQuantile } from "../../kernel/distributions.ts";
import type { Crew } from "../../model/failures.ts";
import { mergedRecoveryPolicy } from "../schema/cluster-policies.ts";
import type { Compilation } from "./compilation.ts";
import { serviceNames } from "./services/services.ts";

/**
 * The delay, in seconds, until users report an incident that monitoring missed. Monitoring detects an
 * incident in a median of 4 min, with a p95 of 25 min (public post-mortems). Severe incidents that it misses
 * take about ten times as long to detect (Ganatra et al., FSE 2023; Ghosh et al., SoCC 2022).
 */
const USER_REPORT_DELAY = lognormalWithQuantile(40 * 60, 0.95, 250 * 60);

/** The response time of a team for which the scenario specifies none, in seconds. */
export const ASSUMED_RESPONSE_SECONDS: Distribution = mergedRecoveryPolicy({
  recovery: RESPONDER_TIMES,
}).operator;

export function compileCrews(compilation: Compilation): Crew[] {
  const services = serviceNames(compilation);
  const {
    copies,
    scenario: { people = {} },
  } = compilation;
  return copies.teams.map(({ name: team, key: name, place }, index) => {
    const { count: size, response, hours, onCall, alarms, reported, per } = people[name];
    if (index === 0 && per !== undefined)
      compilation.report(
        per.path,
        "the first team restarts instances in all clusters, so it cannot have copies; list a central team first",
        true,
      );
    const alerting =
      alarms === undefined || alarms === "none"
        ? -1
        : copies.resolve(
            copies.services,
            { name: alarms, path: ["people", name, "alarms"] },
            copies.around(place),
          );
    if (onCall !== undefined && hours === undefined)
      compilation.report(
        ["people", name, "onCall"],
        '"onCall" applies outside working hours; specify them, as in hours: Mon..Fri 08:00..18:00',
        true,
      );
    if (hours !== undefined && response === undefined)
      compilation.report(
        ["people", name, "hours"],
        '"hours" requires a response time; specify one, as in response: 10m',
        true,
      );
    if (alarms !== undefined && alerting === undefined)
      compilation.reportUnknown(["people", name, "alarms"], "service", alarms, ["none", ...services]);
    if (reported !== undefined && alarms === undefined)
      compilation.report(
        ["people", name, "reported"],
        '"reported" applies while monitoring is down; name the monitoring service in "alarms", or write alarms: none',
        true,
      );
    const users =
      reported === undefined || "kind" in reported ? { after: reported, hours: undefined } : reported;
    const report = {
      otherwise: users.after ?? USER_REPORT_DELAY,
      ...(users.hours && { hours: users.hours }),
    };
    return {
      name: team,
      size,
      ...(response && { response }),
      ...(hours && { hours, onCall }),
      ...(alarms && { alarms: { service: alerting ?? -1, ...report } }),
    };
  });
}
