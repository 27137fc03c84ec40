/**
 * A single numbering of all sources of random failures. Failure processes and common causes have their own
 * clocks. The remaining sources fail on demand, with a probability at certain moments: disk loss when a
 * process fails, a bad change in a rollout, an operator error, and a component that fails when it is needed
 * (one source per common cause).
 */
import type { Model } from "./model.ts";

export class SourceNumbers {
  readonly firstCommonCause: number;
  readonly firstDiskLoss: number;
  readonly firstBadChange: number;
  readonly firstOperatorError: number;
  readonly firstOnDemand: number;
  readonly count: number;

  constructor({ processes, commonCauses, badChanges, operatorErrors }: Model) {
    this.firstCommonCause = processes.length;
    this.firstDiskLoss = this.firstCommonCause + commonCauses.length;
    this.firstBadChange = this.firstDiskLoss + processes.length;
    this.firstOperatorError = this.firstBadChange + badChanges.length;
    this.firstOnDemand = this.firstOperatorError + operatorErrors.length;
    this.count = this.firstOnDemand + commonCauses.length;
  }
}

/**
 * Returns the name of each failure source, indexed by source number. The names identify the same source
 * across the models of different variants.
 */
export function sourceNames({ processes, commonCauses, badChanges, operatorErrors }: Model): string[] {
  return [
    ...processes.map(({ name }) => `process ${name}`),
    ...commonCauses.map(({ name }) => `common cause ${name}`),
    ...processes.map(({ name }) => `disks with ${name}`),
    ...badChanges.map(({ name }) => `flaw ${name}`),
    ...operatorErrors.map(({ name }) => `mistake ${name}`),
    ...commonCauses.map(({ name }) => `on demand ${name}`),
  ];
}
