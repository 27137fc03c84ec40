/** Files that a person gives: one that cannot be read is that person's problem, in one line. */
import { ScenarioError } from "./load/problems.ts";
import { givenBytes, MB, Unreadable } from "./load/read-file.ts";

/** Bytes of a scenario, and of a log or other table. */
export const SCENARIO_MAX = 8 * MB;
export const TABLE_MAX = 100 * MB;

/** The bytes of a file or a pipe. ScenarioError for more than `most`, and for what cannot be read. */
export function givenFile(file: string, most = TABLE_MAX): Buffer {
  try {
    return givenBytes(file, most);
  } catch (error) {
    if (!(error instanceof Unreadable)) throw error;
    throw new ScenarioError([{ file, line: 1, column: 1, path: "", message: error.message }], error.code);
  }
}

/** The same of a scenario, as text. */
export function scenarioText(file: string): string {
  const text = givenFile(file, SCENARIO_MAX).toString();
  for (const listener of LISTENERS) listener(file, text);
  return text;
}

type Listener = (file: string, text: string) => void;

const LISTENERS = new Set<Listener>();

/** Calls the listener with every scenario that is read, until the returned function is called. A pipe can be read only once. */
export function onScenarioText(listener: Listener): () => void {
  LISTENERS.add(listener);
  return () => LISTENERS.delete(listener);
}
