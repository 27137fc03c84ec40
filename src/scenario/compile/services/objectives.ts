/** Compiles the SLOs of services, and checks that the horizon is long enough for them. */
import { secondsWithinHours } from "../../../model/hours.ts";
import { isScriptOnly } from "../../../model/injection/without-random-faults.ts";
import type { Model } from "../../../model/model.ts";
import {
  type ErrorBudgetSlo,
  explicitLongRunTarget,
  type RecoveryObjective,
  type Service,
  type ServiceObjectives,
} from "../../../model/services.ts";
import { DAY, YEAR } from "../../../text/units.ts";
import { needsOwnErrorBudget, type ObjectiveSpec } from "../../schema/objectives.ts";
import type { Compilation } from "../compilation.ts";

/** Compiles the SLOs of `service` from `specs`, the items under its scenario key `objective`. */
export function compileObjectives(
  compilation: Compilation,
  service: string,
  specs: readonly ObjectiveSpec[] = [],
): ServiceObjectives {
  const targets = specs.flatMap(({ downtime }) => downtime ?? []);
  const problem = targets.map((slo) => horizonProblem(compilation, slo)).find(Boolean);
  if (problem !== undefined) compilation.report(["services", service, "objective"], problem);
  const plain = targets.filter((slo) => !needsOwnErrorBudget(slo));
  const yearly = plain.flatMap(({ availability, longest, years }) =>
    years === undefined ? [] : [{ availability, longest, years }],
  );
  const longRun = plain.find(({ years }) => years === undefined) ?? targets.find(limitsMeanOfAllDowntime);
  const budgets = targets
    .filter(needsOwnErrorBudget)
    .map((slo): ErrorBudgetSlo => (slo === longRun ? { ...slo, setsObjective: true } : slo));
  const degraded = specs.find((spec) => spec.degraded !== undefined)?.degraded;
  const recovery = specs.flatMap((spec) => spec.recovery ?? []);
  return {
    objective: longRun?.availability ?? Number.NaN,
    ...(yearly.length > 0 && { yearly }),
    ...(budgets.length > 0 && { budgets }),
    ...(degraded !== undefined && { degraded }),
    ...(recovery.length > 0 && { recovery }),
  };
}

/**
 * The minimum observed time of a replication (the horizon minus the warm-up), as a multiple of the longest
 * RTO. A margin is needed because the horizon cuts short the outages that begin late.
 */
const RTOS_PER_HORIZON = 10;

/**
 * Reports an error for each RTO or RPO whose breach the simulation could not detect: an RPO of a service
 * without data, or an RTO that is too long for the horizon.
 */
export function checkRecoveryObjectives(compilation: Compilation, model: Model): void {
  const { services, horizon, warmUp } = model;
  const reported = new Set<string>();
  for (const { name, oneOf = name, hasData, recovery = [] } of services) {
    if (recovery.length === 0 || reported.has(oneOf)) continue;
    reported.add(oneOf);
    const path = ["services", oneOf, "objective"];
    if (!hasData && recovery.some(({ kind }) => kind === "rpo"))
      compilation.report(
        path,
        `"rpo" limits the loss of data, but ${oneOf} has no data that can be lost; give it or a service that it needs a "primary" or a "backup", such as backup: {every: 1d, restore: 4h}`,
      );
    const least =
      RTOS_PER_HORIZON * Math.max(...recovery.map(({ kind, limit }) => (kind === "rto" ? limit : 0)));
    if (horizon - warmUp < least && !isScriptOnly(model))
      compilation.report(
        path,
        `"rto" needs a horizon that is ${RTOS_PER_HORIZON} times as long after the warm-up, because the horizon cuts outages short; specify horizon: ${Math.ceil((least + warmUp) / DAY)}d or longer`,
      );
  }
}

function limitsMeanOfAllDowntime({ windows, years, hours, excludesMaintenance }: ErrorBudgetSlo): boolean {
  return windows === undefined && years === undefined && hours === undefined && !excludesMaintenance;
}

function horizonProblem({ scenario }: Compilation, slo: ErrorBudgetSlo): string | undefined {
  const { horizon, warmUp = 0 } = scenario;
  if (slo.years !== undefined && horizon - warmUp < YEAR)
    return `"years" requires at least one simulated year after the warm-up; specify horizon: ${1 + Math.ceil(warmUp / YEAR)}y`;
  const { window = 0 } = slo;
  if (slo.windows !== undefined && horizon - warmUp < window)
    return `"windows" requires at least one simulated window after the warm-up; specify horizon: ${Math.ceil((warmUp + window) / DAY)}d or more`;
  if (secondsWithinHours(slo.hours, warmUp, horizon) === 0)
    return `the simulated time, which starts on a Monday at 00:00, includes none of the SLO's "hours"; specify horizon: ${7 + Math.ceil(warmUp / DAY)}d or more`;
  return undefined;
}

/**
 * If all failures are scripted, returns a copy of `model` whose SLOs are judged differently. A windowed SLO
 * is judged by its worst window, and RTOs and RPOs are judged per replication instead of per year. A script
 * does not say how often its faults occur, so a mean over the horizon would be arbitrary.
 */
export function withSlosAdaptedToScriptedRun(model: Model): Model {
  const isAffected = ({ window, windows, years }: ErrorBudgetSlo): boolean =>
    window !== undefined && windows === undefined && years === undefined;
  if (!isScriptOnly(model)) return model;
  const services = model.services.map((service) =>
    service.budgets?.some(isAffected)
      ? {
          ...service,
          objective: explicitLongRunTarget(service),
          budgets: service.budgets.map(
            ({ setsObjective: _, ...slo }): ErrorBudgetSlo =>
              isAffected(slo) ? { ...slo, isScripted: true } : slo,
          ),
        }
      : service,
  );
  return { ...model, services: services.map(withScriptedRecovery) };
}

function withScriptedRecovery(service: Service): Service {
  const recovery = service.recovery?.map((slo): RecoveryObjective => ({ ...slo, isScripted: true }));
  return recovery === undefined ? service : { ...service, recovery };
}
