/**
 * Shares outage prescans among the tests of a process. A prescan depends only on the model's structure, and
 * costs more than the replications of most tests. Replications and pilots are never shared, because tests
 * compare them between runs.
 */
import { withUniformFailureRates } from "../../src/model/structure/structure.ts";
import { Fingerprinter } from "../../src/runner/fingerprint.ts";

const prescans = new Map();

/** Returns the result of `handler` for `task`, or that of an earlier prescan of the same structure. */
export function runOrReusePrescan(task, setup, handler) {
  if (task.kind !== "prescan") return handler(task);
  const key = new Fingerprinter().of(withUniformFailureRates(setup.models[task.model]));
  const result = prescans.get(key) ?? handler(task);
  // An error is not shared, because it names its scenario.
  if (result.ok) prescans.set(key, result);
  return result;
}
