/**
 * Assigns a unique number to everything that can fail at random. Failure modes of single components and
 * common causes (events that hit several components) occur at random times. The rest occur with some
 * probability on a specific occasion: a failure destroys disks, a rollout is defective, an operator makes an
 * error, a component fails when it is needed, the restart of an instance gets stuck, or a cold start fails.
 */
import type { Model } from "./model.ts";

export class FailureSourceNumbers {
  readonly firstCommonCause: number;
  readonly firstDiskLoss: number;
  readonly firstBadChange: number;
  readonly firstOperatorError: number;
  readonly firstOnDemand: number;
  readonly firstStuckStart: number;
  /** The first source number for starts that get stuck because of a disk timeout. */
  readonly firstDamagedStart: number;
  readonly firstColdStart: number;
  readonly count: number;

  constructor({ processes, commonCauses, badChanges, operatorErrors, instances }: Model) {
    this.firstCommonCause = processes.length;
    this.firstDiskLoss = this.firstCommonCause + commonCauses.length;
    this.firstBadChange = this.firstDiskLoss + processes.length;
    this.firstOperatorError = this.firstBadChange + badChanges.length;
    this.firstOnDemand = this.firstOperatorError + operatorErrors.length;
    this.firstStuckStart = this.firstOnDemand + commonCauses.length;
    this.firstDamagedStart = this.firstStuckStart + instances.length;
    this.firstColdStart = this.firstDamagedStart + instances.length;
    this.count = this.firstColdStart + processes.length;
  }
}

/**
 * Returns a name for everything that can start a failure, such as a component's failure mode, a common cause
 * or an operator error, in the order of `FailureSourceNumbers`. Unlike the numbers, the names match across
 * variants of a scenario.
 */
export function failureSourceNames(model: Model): string[] {
  const { processes, commonCauses, badChanges, operatorErrors, instances } = model;
  return [
    ...processes.map(({ name }) => `process ${name}`),
    ...commonCauses.map(({ name }) => `common cause ${name}`),
    ...processes.map(({ name }) => `disks with ${name}`),
    ...badChanges.map(({ name }) => `flaw ${name}`),
    ...operatorErrors.map(({ name }) => `mistake ${name}`),
    ...commonCauses.map(({ name }) => `on demand ${name}`),
    ...instances.map(({ name }) => `stuck start of ${name}`),
    ...instances.map(({ name }) => `damaged start of ${name}`),
    ...processes.map(({ name }) => `cold start ${name}`),
  ];
}
