/** Applies the settings of a scenario of 0.1.0 that are not translated, while its translation is compiled. */
import type { LegacyRunSettings, Model } from "../../../model/model.ts";
import type { Compilation } from "../../../scenario/compile/compilation.ts";
import type { OldScenario } from "../grammar/scenario.ts";
import type { Legacy } from "../open.ts";
import { applyCommonCauses, flawsOf, mistakesOf } from "./causes.ts";
import { Context } from "./context.ts";
import { costOf } from "./cost.ts";
import { applyDomains, restoreKinds } from "./domains.ts";
import { applyFailures, renameJoinedCauses } from "./failures.ts";
import { applyPolicies } from "./policies.ts";
import { applyRules } from "./rules.ts";
import { applyServices } from "./services.ts";
import { applyStores } from "./stores.ts";
import { tracesOf } from "./traces.ts";

const REPLICATIONS = 200;

/**
 * To be called once all domains, hosts and instances exist. It connects them at once, because the later steps of the compiler
 * ask which domains a host is in, and returns the function that completes the assembled model. Errors go to the compilation.
 */
export function applyLegacy(
  compilation: Compilation,
  { settings, recordings, expansion }: Legacy,
): (model: Model) => Model {
  // After an error the parts may be incomplete.
  if (compilation.findings.length > 0) return (model) => model;
  const context = new Context(compilation, settings);
  applyDomains(context);
  applyFailures(context);
  return (model) => {
    if (compilation.findings.length > 0) return model;
    applyPolicies(context);
    applyRules(context);
    applyStores(context);
    applyServices(context, expansion.tenants);
    renameJoinedCauses(context);
    applyCommonCauses(context);
    restoreKinds(context);
    return {
      ...model,
      services: compilation.services,
      flaws: flawsOf(context, model.changes),
      mistakes: mistakesOf(context, model.changes),
      traces: tracesOf(context, recordings),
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
