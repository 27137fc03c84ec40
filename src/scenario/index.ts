/**
 * The entry point of the scenario language: parses YAML into a resolved scenario and compiles that into a
 * model.
 */
export { compile, compileAtChosenValues, resolveNames } from "./compile/compile.ts";
export { type DefaultFailureRate, defaultFailureRates } from "./load/default-rates.ts";
export { loadScenario, parseScenario, parseVariants, scenarioHash, scenarioNameOf } from "./load/files.ts";
export { type FileTexts, parseYamlMap, type ResolvedScenario } from "./load/load.ts";
export { notesOnDefaults } from "./load/notes.ts";
export {
  formatScenarioProblems,
  type Problem,
  runAllOrThrowProblems,
  ScenarioError,
} from "./load/problems.ts";
export type { ExplainedValue } from "./schema/config-node.ts";
export { type Scenario, scenarioJsonSchema } from "./schema/scenario.ts";
