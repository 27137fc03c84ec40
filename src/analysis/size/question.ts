/** Validates the inputs of `quorate size` before anything is simulated or written. */

import { PRODUCTION_SETUPS } from "../../catalog/production.ts";
import { isScriptOnly } from "../../model/injection/without-random-faults.ts";
import type { Model } from "../../model/model.ts";
import { hasObjective, type Service } from "../../model/services.ts";
import type { StoredRequest } from "../../runner/checkpoints/request.ts";
import type { RunScenario } from "../../runner/stored/described-scenario.ts";
import { describeScenarioForRun } from "../../runner/stored/scenario.ts";
import { compile } from "../../scenario/compile/compile.ts";
import { readScenarioText } from "../../scenario/input-files.ts";
import { refuseClusterCopies } from "../../scenario/load/cluster-copies.ts";
import {
  baselineAndVariantsOf,
  parseYamlMap,
  type ResolvedScenario,
  readScenario,
  resolveInclude,
} from "../../scenario/load/load.ts";
import { errorFromDiagnostics } from "../../scenario/load/problems.ts";
import { isManagementPlaneName } from "../../scenario/schema/management.ts";
import { TRANSLATE_KEY } from "../../scenario/translation/translate.ts";
import { SIZE_OUTPUT_FILES } from "../../storage/run-folder.ts";
import { scenarioAndOutageLogTexts } from "../designs/scenario-files.ts";
import { targetServicesOf } from "../designs/targets.ts";
import { clustersToSize, findClusterInModel, type HostCountDesign } from "./design.ts";
import { DesignFamily, type DesignFamilyInputs } from "./family.ts";
import { type PriceSheet, readPrices } from "./prices.ts";

/**
 * The platform name that stands for keeping today's platforms. It is the default if the site has several
 * platforms, or if the catalog has no production setup for its only platform.
 */
const CURRENT_PLATFORM = "present";

export interface SizeInputs extends DesignFamilyInputs {
  readonly platforms?: readonly string[];
  /** The path of a price sheet. */
  readonly prices?: string;
}

export interface PreparedSizing {
  readonly scenario: RunScenario;
  /**
   * The baseline, read back from the text of sized.yaml, so that `compare` later simulates exactly the same
   * model.
   */
  readonly today: HostCountDesign;
  readonly families: ReadonlyMap<string, DesignFamily>;
  readonly services: readonly string[];
  readonly growth: number;
  readonly prices: PriceSheet | undefined;
  /** The inputs as request.json stores them. */
  readonly asked: StoredRequest["size"];
}

/**
 * Validates the scenario and the inputs, and prepares the baseline and a design family for each platform.
 * Throws a ScenarioError if the scenario cannot be sized, or if the price sheet is invalid.
 */
export function prepareSizing(
  resolved: ResolvedScenario,
  model: Model,
  { platforms, host = {}, growth = 0, vcpuRatio, headroom, storage, prices }: SizeInputs,
  priceSheet = prices === undefined ? undefined : readScenarioText(prices),
): PreparedSizing {
  const refusal = (key: string, message: string): Error =>
    errorFromDiagnostics(resolved.source, [{ path: [key], message, atKey: true }]);
  refuseClusterCopies(resolved.overridable.written, resolved.source, "size");
  if (isScriptOnly(model))
    throw refusal("script", "a script gives no downtime per year; allow random failures");
  const clusters = clustersToSize({ resolved, model, counts: {} });
  const current = [...new Set(clusters.map((sized) => findClusterInModel(model, sized).platform))];
  if (clusters.every((sized) => findClusterInModel(model, sized).instances.length === 0))
    throw refusal(
      "clusters",
      "no cluster runs VMs on physical hosts; to vary other hosts, use quorate sweep",
    );
  const { [SIZE_OUTPUT_FILES.scenario]: text, ...files } = Object.fromEntries(
    scenarioAndOutageLogTexts(resolved, {}, [], SIZE_OUTPUT_FILES),
  );
  const flat = readScenario({
    text,
    files,
    fileName: SIZE_OUTPUT_FILES.scenario,
    ownName: model.name,
    overrides: {},
    variant: undefined,
  });
  const today = { resolved: flat, model: compile(flat), counts: {} };
  const names =
    platforms ??
    (current.length === 1 && Object.hasOwn(PRODUCTION_SETUPS, current[0]) ? current : [CURRENT_PLATFORM]);
  const { asWritten } = resolved;
  const variants = [
    ...baselineAndVariantsOf(
      resolveInclude(parseYamlMap(asWritten.text, asWritten.fileName), (name) => asWritten.files[name]),
      asWritten.ownName,
      asWritten.overrides,
    ).variants,
  ];
  const inputs = { host, growth, vcpuRatio, headroom, storage };
  const families = new Map(
    names.map((platform) => {
      const [variant, own = { [TRANSLATE_KEY]: platform }] =
        variants.find(([, changes]) => changes[TRANSLATE_KEY] === platform) ?? [];
      // The user's variant is read here so that any error points to its position in the user's file.
      if (variant !== undefined) readScenario({ ...asWritten, variant });
      return [platform, new DesignFamily(today, platform === CURRENT_PLATFORM ? {} : own, inputs)];
    }),
  );
  // The hosts of standby clusters run nothing, so a service that needs only them is not worth comparing.
  const idle = new Set(
    clusters.flatMap((sized) =>
      sized.standby && clusters.some(({ standby }) => !standby) ? findClusterInModel(model, sized).hosts : [],
    ),
  );
  const needsOnlyIdleHosts = ({ terms }: Service): boolean =>
    terms.length > 0 &&
    terms.every(({ parts }) => parts.every(({ kind, index }) => kind === "host" && idle.has(index)));
  const services = targetServicesOf(model)
    .services.map((service) => model.services[service])
    .filter((service) => hasObjective(service) || !isManagementPlaneName(service.name))
    .filter((service) => hasObjective(service) || !needsOnlyIdleHosts(service))
    .filter(({ name, oneOf = name }) =>
      [...families.values()].every((family) => family.services.includes(oneOf)),
    );
  if (services.length === 0)
    throw refusal("clusters", 'the scenario has no services to compare; add one under "services"');
  return {
    scenario: describeScenarioForRun(resolved, model),
    today,
    families,
    services: (services.some(hasObjective) ? services.filter(hasObjective) : services).map(
      ({ name }) => name,
    ),
    growth,
    prices: prices === undefined ? undefined : readPrices(prices, platforms ?? current, priceSheet),
    asked: { platforms, ...inputs, priceSheet },
  };
}
