/** The scenario language: text in, what was read and the compiled model out. */
export { compile, compileAsRead, namesIn } from "./compile/compile.ts";
export { loadScenario, ownNameOf, parseScenario, parseVariants, scenarioHash } from "./load/files.ts";
export { type FileTexts, type Resolved, writtenIn } from "./load/load.ts";
export { notesOn } from "./load/notes.ts";
export { allRight, type Problem, problemsText, ScenarioError } from "./load/problems.ts";
export { type UnsaidRate, unsaidRates } from "./load/unsaid-rates.ts";
export type { ExplainedValue } from "./schema/given.ts";
export { jsonSchema, type Scenario } from "./schema/scenario.ts";
