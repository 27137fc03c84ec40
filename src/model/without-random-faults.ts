/** A model in which nothing fails by itself: what is scripted, recorded or struck from outside is all that happens. */
import { fixed, isNever } from "../kernel/distributions.ts";
import type { Model } from "./model.ts";

const NEVER = fixed(Number.POSITIVE_INFINITY);

/** Without failures of processes, shocks, flaws and mistakes; common causes that something else triggers stay. */
export function withoutRandomFaults(model: Model): Model {
  return {
    ...model,
    processes: model.processes.map(({ warning: _warning, age: _age, ...process }) => ({
      ...process,
      lifetime: NEVER,
    })),
    commonCauses: model.commonCauses.map((cause) => ({ ...cause, interval: NEVER })),
    flaws: [],
    mistakes: [],
  };
}

export function hasRandomFaults({ processes, commonCauses, flaws, mistakes, traces }: Model): boolean {
  return (
    processes.some(({ lifetime }) => !isNever(lifetime)) ||
    commonCauses.some(({ interval }) => !isNever(interval)) ||
    traces.some(({ block }) => block < Infinity) ||
    flaws.length + mistakes.length > 0
  );
}

/** Whether a history is what a script or a record makes happen: that says nothing of how often it does. */
export function isScriptAlone(model: Model): boolean {
  return model.script.length + model.traces.length > 0 && !hasRandomFaults(model);
}
