/**
 * Gives every source of random failures a number in one shared sequence. Failure processes and common causes
 * fail at random times. The other sources fail with some probability on a specific occasion: disks are lost
 * when a failure occurs, a rollout is defective, an operator makes an error, or a component fails when it is
 * needed (one such source per common cause).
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
