/** Test helpers that run a contingency analysis in this process, without worker threads. */

import {
  ContingencyAccumulator,
  type ServiceContingencies,
} from "../../../src/analysis/contingency/record.ts";
import { failureCombinations } from "../../../src/analysis/contingency/sets.ts";
import {
  type ContingencyCandidate,
  type ContingencyCandidateKind,
  type ContingencyTimes,
  contingencyModel,
} from "../../../src/model/injection/contingency.ts";
import type { Model } from "../../../src/model/model.ts";
import { ContingencySimulator, type ContingencyTaskResult } from "../../../workers/contingency-task.ts";

const HOUR = 3600;

export interface Analysis {
  readonly candidates: readonly ContingencyCandidate[];
  readonly record: ContingencyAccumulator;
  readonly services: readonly ServiceContingencies[];
  readonly batches: readonly ContingencyTaskResult[];
}

/** Simulates the failure of every set of up to `size` components of `site`, placed in the listed order. */
export function analyse(
  site: Model,
  size: number,
  kinds: readonly ContingencyCandidateKind[] = ["hosts", "domains"],
  times: Partial<ContingencyTimes> = {},
): Analysis {
  const timing = { at: HOUR, apart: 0, duration: 24 * HOUR, ...times };
  const { model, candidates } = contingencyModel(site, kinds, timing, size);
  const simulator = new ContingencySimulator({ model, seed: "test", hostOrder: "listed", ...timing });
  const record = new ContingencyAccumulator(
    candidates,
    model.services.map(({ name }) => name),
  );
  const batches = Array.from({ length: size + 1 }, (_, setSize) =>
    simulator.run({
      size: setSize,
      sets: Int32Array.from([...failureCombinations(candidates.length, setSize, timing.apart > 0)].flat()),
    }),
  );
  for (const batch of batches) record.add(batch);
  return { candidates, record, services: record.byService(), batches };
}

/**
 * Returns the sorted names of the component sets that cause a sustained ("losing") or temporary
 * ("interrupting") outage of `service`.
 */
export function setsIn(
  { candidates, services }: Analysis,
  service: number,
  effect: "losing" | "interrupting",
): string[] {
  return services[service][effect]
    .flatMap(({ sets }) => sets.map(({ parts }) => namesOf(candidates, parts)))
    .sort();
}

export function namesOf(candidates: readonly ContingencyCandidate[], parts: Iterable<number>): string {
  return [...parts]
    .map((part) => candidates[part].name)
    .sort()
    .join(" + ");
}
