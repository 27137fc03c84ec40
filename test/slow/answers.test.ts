/**
 * Runs every bundled scenario and its variants as `quorate run` does. `npm run docs:update NAME` writes the
 * answer into the scenario's header comment; afterward, check that the text above it is still true.
 */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { parse } from "yaml";
import { scenariosWithAnswers } from "../../scripts/docs/pages.mjs";
import { loadScenario, run } from "../../src/index.ts";
import type { ServiceEstimates } from "../../src/metrics/estimates/result.ts";
import { answersIn, isShown, serviceLabel, withAnswers } from "../regression/scenarios/answers.ts";
import { docsMode, expectGeneratedAtRelease } from "../support/generated-files.ts";

/** Returns the estimates for the services of a scenario, or of one of its variants. */
async function servicesOf(path: string, variant: string | undefined): Promise<ServiceEstimates[]> {
  const written = loadScenario(path);
  const scenario = variant === undefined ? written : written.variant(variant);
  const { model } = scenario.compiled();
  // In the complete suite, other tests need the other cores. The answer does not depend on the number of
  // workers.
  const { services } = await run(scenario, docsMode() === undefined ? { workers: 1 } : {});
  const shown = services.filter(({ name }) => isShown(model, name));
  expect(shown, variant).not.toEqual([]);
  return shown.map((service) => ({ ...service, name: serviceLabel(variant, service.name) }));
}

const PATHS = process.env.QUORATE_DOCS_SCENARIOS?.split(",") ?? scenariosWithAnswers();

it.each(PATHS)("a run of %s gives an answer for each service", { tags: ["docs"] }, async (path) => {
  const text = readFileSync(path, "utf8");
  const services: ServiceEstimates[] = [];
  for (const variant of [undefined, ...Object.keys(parse(text).variants ?? {})])
    services.push(...(await servicesOf(path, variant)));
  const answered = withAnswers(text, services);
  expect(answersIn(answered).map(({ service }) => service)).toEqual(services.map(({ name }) => name));
  expectGeneratedAtRelease(path, answered);
});
