/**
 * The header of every bundled scenario describes what it models and has an answer for each service.
 * `npm run docs:check scenarios` checks that the answers are current.
 */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { compile, parseVariants } from "../../../src/scenario/index.ts";
import { answersIn, isShown, serviceLabel } from "./answers.ts";
import { CURRENT_SCENARIOS } from "./current.ts";

it.each(CURRENT_SCENARIOS)("%s has a header with a description and an answer for each service", (file) => {
  const path = `scenarios/${file}`;
  const text = readFileSync(path, "utf8");
  const header = text.slice(0, text.indexOf("\ntitle:")).replaceAll(/^# ?/gm, "");
  expect(header.length).toBeGreaterThan(200);
  const services = parseVariants(text, path).flatMap((resolved) => {
    const model = compile(resolved);
    const shown = model.services.filter(({ name }) => isShown(model, name));
    return shown.map(({ name }) => serviceLabel(resolved.variant, name));
  });
  expect(answersIn(text).map(({ service }) => service)).toEqual(services);
});
