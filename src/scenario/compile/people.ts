/** People: when they are there, and what tells them. */
import { lognormalQuantile } from "../../kernel/distributions.ts";
import type { Crew } from "../../model/failures.ts";
import type { Compilation } from "./compilation.ts";
import { serviceNames } from "./services.ts";

/**
 * When nobody is told: severe incidents are found some ten times later where monitoring does not find them (Ganatra et al., FSE 2023;
 * Ghosh et al., SoCC 2022), and in 4 min by the median where it does (public post-mortems), 5 % after 25 min.
 */
const TOLD_BY_USERS = lognormalQuantile(40 * 60, 0.95, 250 * 60);

export function compileCrews(compilation: Compilation): Crew[] {
  const services = serviceNames(compilation);
  return Object.entries(compilation.scenario.people ?? {}).map(
    ([name, { count: size, response, hours, onCall, alarms }]) => {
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
      if (alarms !== undefined && !services.includes(alarms))
        compilation.reportUnknown(["people", name, "alarms"], "service", alarms, services);
      return {
        name,
        size,
        ...(response && { response }),
        ...(hours && { hours, onCall }),
        ...(alarms && { alarms: { service: services.indexOf(alarms), otherwise: TOLD_BY_USERS } }),
      };
    },
  );
}
