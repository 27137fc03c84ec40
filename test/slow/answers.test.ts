/**
 * Checks that the answer in each scenario's header comment equals the result of `quorate run` to the last
 * digit. `UPDATE_ANSWERS=1 npm run prove -- answers` regenerates the answers; afterward, check that the text
 * above them is still true.
 */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { expect, it } from "vitest";
import { parse } from "yaml";
import { loadScenario, run } from "../../src/index.ts";
import type { ServiceEstimates } from "../../src/metrics/estimates/result.ts";
import { isShown, serviceLabel, withAnswers } from "../regression/scenarios/answers.ts";

const IS_UPDATE = process.env.UPDATE_ANSWERS !== undefined;

/** Returns the estimates for the services of a scenario, or of one of its variants. */
async function servicesOf(path: string, variant: string | undefined): Promise<ServiceEstimates[]> {
  const written = loadScenario(path);
  const scenario = variant === undefined ? written : written.variant(variant);
  const { model } = scenario.compiled();
  // Use one worker, because other tests need the other cores. The answer does not depend on the number of
  // workers.
  const { services } = await run(scenario, IS_UPDATE ? {} : { workers: 1 });
  const shown = services.filter(({ name }) => isShown(model, name));
  return shown.map((service) => ({ ...service, name: serviceLabel(variant, service.name) }));
}

/**
 * Returns the entries of a file's answer that belong to `variant`, or to the base scenario if `variant` is
 * undefined.
 */
function entriesOf(text: string, variant: string | undefined): string[] {
  const answer = text.slice(text.search(/^# Answer/m));
  const entries = [...answer.matchAll(/^# {3}(?:(\S+)\/)?[^\s/]+: available.*(?:\n# {5}.*)?/gm)];
  return entries.filter(([, prefix]) => prefix === variant).map(([entry]) => entry);
}

const PATHS = readdirSync("scenarios")
  .filter((file) => file.endsWith(".yaml"))
  .map((file) => `scenarios/${file}`)
  // Files in the format of 0.1.0 have a top-level `name` and no current answer.
  .filter((path) => !/^name:/m.test(readFileSync(path, "utf8")));

const variantsOf = (path: string) => [
  undefined,
  ...Object.keys(parse(readFileSync(path, "utf8")).variants ?? {}),
];

if (IS_UPDATE) {
  it.each(PATHS)("regenerates the answer of %s", async (path) => {
    const services: ServiceEstimates[] = [];
    for (const variant of variantsOf(path)) services.push(...(await servicesOf(path, variant)));
    writeFileSync(path, withAnswers(readFileSync(path, "utf8"), services));
  });
} else {
  // Each variant is a separate test, so that a single test is short enough for CI's sample.
  const cases = PATHS.flatMap((path) =>
    variantsOf(path).map((variant) => [variant === undefined ? path : `${path}, ${variant}`, path, variant]),
  );
  it.each(cases)("the stored answer of %s matches a run", async (_, path, variant) => {
    const text = readFileSync(path, "utf8");
    const actual = entriesOf(withAnswers(text, await servicesOf(path, variant)), variant);
    expect(actual.length).toBeGreaterThan(0);
    expect(entriesOf(text, variant)).toEqual(actual);
  });
}
