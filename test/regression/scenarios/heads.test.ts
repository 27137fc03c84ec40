/** Every scenario says at its head what it models, and has an answer for each service; test/slow/ says whether it is true. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { compile, parseVariants } from "../../../src/scenario/index.ts";
import { answersIn, calledIn, isShown } from "./answers.ts";
import { CURRENT_SCENARIOS } from "./current.ts";

it.each(CURRENT_SCENARIOS)("%s", (file) => {
  const path = `scenarios/${file}`;
  const text = readFileSync(path, "utf8");
  const head = text.slice(0, text.indexOf("\ntitle:")).replaceAll(/^# ?/gm, "");
  expect(head.length).toBeGreaterThan(200);
  const services = parseVariants(text, path).flatMap((resolved) => {
    const model = compile(resolved);
    const shown = model.services.filter(({ name }) => isShown(model, name));
    return shown.map(({ name }) => calledIn(resolved.variant, name));
  });
  expect(answersIn(text).map(({ service }) => service)).toEqual(services);
});
