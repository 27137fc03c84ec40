/**
 * Applies the settings of a 0.1.0 scenario that the current scenario format cannot express, while the rest of
 * the scenario is being compiled.
 */
import type { LegacyRunSettings, Model } from "../../../model/model.ts";
import type { Compilation } from "../../../scenario/compile/compilation.ts";
import type { OldScenario } from "../grammar/scenario.ts";
import type { LegacyScenario } from "../open.ts";
import { applyCommonCauses, badChangesOf, operatorErrorsOf } from "./causes.ts";
import { LegacyCompileContext } from "./context.ts";
import { costOf } from "./cost.ts";
import { applyDomains, resetDomainLevelsToKinds } from "./domains.ts";
import { applyFailures, renameSharedCommonCauses } from "./failures.ts";
import { applyPolicies } from "./policies.ts";
import { applyPlacementRules } from "./rules.ts";
import { applyServices } from "./services.ts";
import { applyDatastores } from "./stores.ts";
import { outageTracesOf } from "./traces.ts";

const REPLICATIONS = 200;

/**
 * Connects the failure domains and hosts of a 0.1.0 scenario, and returns a function that applies the
 * scenario's remaining settings to the assembled model. Call `beginApplyingLegacySettings` as soon as all
 * domains, hosts and instances exist, because later compiler steps ask which domains a host is in. Errors are
 * reported to `compilation`.
 */
export function beginApplyingLegacySettings(
  compilation: Compilation,
  { settings, recordings, expansion }: LegacyScenario,
): (model: Model) => Model {
  // Apply nothing after an error, because the compiled components may be incomplete.
  if (compilation.diagnostics.length > 0) return (model) => model;
  const context = new LegacyCompileContext(compilation, settings);
  applyDomains(context);
  applyFailures(context);
  return (model) => {
    if (compilation.diagnostics.length > 0) return model;
    applyPolicies(context);
    applyPlacementRules(context);
    applyDatastores(context);
    applyServices(context, expansion.tenants);
    renameSharedCommonCauses(context);
    applyCommonCauses(context);
    resetDomainLevelsToKinds(context);
    return {
      ...model,
      services: compilation.services,
      badChanges: badChangesOf(context, model.changes),
      operatorErrors: operatorErrorsOf(context, model.changes),
      traces: outageTracesOf(context, recordings),
      cost: costOf(context),
      legacy: runSettingsOf(settings),
    };
  };
}

function runSettingsOf({ replications = REPLICATIONS, services = {} }: OldScenario): LegacyRunSettings {
  const precision = Object.entries(services).flatMap(([name, { precision }]) =>
    precision === undefined ? [] : [[name, precision]],
  );
  return { replications, precision: Object.fromEntries(precision) };
}
