/**
 * Runs one replication for the disaster-recovery table. It simulates each disaster, such as the loss of a
 * site, in every case that applies to it, such as `down` or `destroyed`.
 */

import {
  type DisasterOutcome,
  DisasterTest,
  type DisasterTimes,
  type RecoveryOutcome,
} from "../src/engine/failure-tests/disaster-test.ts";
import type { SimulationOptions } from "../src/engine/simulation.ts";
import type { DisasterCase } from "../src/model/injection/disaster-cases.ts";
import {
  canDestroyComponents,
  type Disaster,
  hasFallibleFailover,
} from "../src/model/injection/disasters.ts";
import type { Model } from "../src/model/model.ts";

/** The data that each worker receives once, at startup. */
export interface DisasterRecoverySetup extends DisasterTimes {
  readonly model: Model;
  readonly disasters: readonly Disaster[];
  readonly seed: string;
  readonly hostOrder?: SimulationOptions["hostOrder"];
}

export interface DisasterReplicationOutcomes {
  /** For each service, whether it was up before the loss. */
  readonly wasUp: readonly boolean[];
  /**
   * The outcome for each service, indexed by disaster, then by case (such as `down` or `destroyed`), and then
   * by service. Cases that do not apply to a disaster have no outcomes.
   */
  readonly disasters: readonly Partial<Record<DisasterCase, readonly RecoveryOutcome[]>>[];
}

export class DisasterRecoverySimulator {
  readonly #setup: DisasterRecoverySetup;
  readonly #test: DisasterTest;
  /** A variant of `#test` in which failovers fail. Undefined if no failover in the model can fail. */
  readonly #failing: DisasterTest | undefined;

  constructor(setup: DisasterRecoverySetup) {
    const { model, disasters, hostOrder } = setup;
    const testWith = (failoversFail: boolean) =>
      new DisasterTest(model, disasters, setup, { hostOrder, failoversFail });
    this.#setup = setup;
    this.#test = testWith(false);
    this.#failing = hasFallibleFailover(model) ? testWith(true) : undefined;
  }

  run(replication: number): DisasterReplicationOutcomes {
    const { model, disasters, seed } = this.#setup;
    const wasUp = this.#test.begin(seed, replication);
    this.#failing?.begin(seed, replication);
    return {
      wasUp,
      disasters: disasters.map((disaster) => {
        const loss = this.#test.lose(disaster, false);
        const [down, returned] = withRepair(loss);
        const [destroyed, rebuilt] = canDestroyComponents(model, disaster)
          ? withRepair(this.#test.lose(disaster, true))
          : [];
        // A service that stays down until the repair keeps its outcome from the `down` case, because a failed
        // failover makes no difference to it.
        const failed = (loss.hasFailedOver ? this.#failing?.lose(disaster, false).outcomes : undefined)?.map(
          (outcome, service) => (down[service].outage === Infinity ? down[service] : outcome),
        );
        return { down, "failed-failover": failed, returned, destroyed, rebuilt };
      }),
    };
  }
}

/**
 * Returns two lists of outcomes, indexed by service: one for the disaster, and one for its repair. If a
 * service stays down until the repair, any data that it discards after the repair counts as lost in the
 * disaster.
 */
function withRepair({ outcomes, repair }: DisasterOutcome): RecoveryOutcome[][] {
  const [loss, after] = [[...outcomes], [...repair()]];
  for (const [service, { outage, dataLoss }] of outcomes.entries()) {
    if (outage < Infinity) continue;
    loss[service] = { ...loss[service], dataLoss: Math.max(dataLoss, after[service].dataLoss) };
    after[service] = { ...after[service], dataLoss: 0 };
  }
  return [loss, after];
}
