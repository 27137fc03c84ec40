/**
 * The answer at the head of each scenario is what `quorate run` says of it, to the last digit.
 * `UPDATE_ANSWERS=1 npm run prove -- answers` writes them anew; read the words above them again too.
 */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { expect, it } from "vitest";
import type { ServiceEstimates } from "../../src/experiment/result/result.ts";
import { loadScenario, run } from "../../src/index.ts";
import { calledIn, isShown, withAnswers } from "../scenarios/answers.ts";

const IS_UPDATE = process.env.UPDATE_ANSWERS !== undefined;

/** What the services of a scenario, and of its variants, come to. */
async function servicesOf(path: string): Promise<ServiceEstimates[]> {
  const scenario = loadScenario(path);
  const found: ServiceEstimates[] = [];
  for (const variant of [undefined, ...scenario.variants]) {
    const one = variant === undefined ? scenario : scenario.variant(variant);
    const { model } = one.compiled();
    // Other tests have the other cores; the answer is the same on any number.
    const { services } = await run(one, IS_UPDATE ? {} : { workers: 1 });
    const shown = services.filter(({ name }) => isShown(model, name));
    found.push(...shown.map((service) => ({ ...service, name: calledIn(variant, service.name) })));
  }
  return found;
}

it.each(readdirSync("scenarios").filter((file) => file.endsWith(".yaml")))("%s", async (file) => {
  const path = `scenarios/${file}`;
  const text = readFileSync(path, "utf8");
  const found = withAnswers(text, await servicesOf(path));
  if (IS_UPDATE) writeFileSync(path, found);
  else expect(found).toBe(text);
});
