/** The bundled scenarios in the current language. The package also keeps some files of 0.1.0, exactly as they were. */
import { readdirSync } from "node:fs";
import { loadScenario } from "../../../src/scenario/index.ts";

export const CURRENT_SCENARIOS = readdirSync("scenarios").filter(
  (file) => file.endsWith(".yaml") && loadScenario(`scenarios/${file}`).legacy === undefined,
);
