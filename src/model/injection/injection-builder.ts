/**
 * Extends a model with failures that never occur by themselves, so that an analysis can trigger them on
 * demand.
 */
import { fixed } from "../../kernel/distributions.ts";
import type { FailureProcess } from "../failures.ts";
import type { Model } from "../model.ts";
import type { ScriptedEvent } from "../script.ts";
import type { ComponentRef } from "../services.ts";

const NEVER = fixed(Number.POSITIVE_INFINITY);

/** A component that can fail. */
interface InjectedPart extends ComponentRef {
  readonly kind: FailureProcess["owner"];
}

export class FaultInjectionBuilder {
  readonly #base: Model;
  readonly #causeName: string;
  readonly #processes: FailureProcess[];
  readonly #script: ScriptedEvent[];

  /** Everything that the builder adds to `base` is attributed to one new cause, `causeName`. */
  constructor(base: Model, causeName: string) {
    this.#base = base;
    this.#causeName = causeName;
    this.#processes = [...base.processes];
    this.#script = [...base.script];
  }

  /**
   * Adds a failure process for `part` and returns its index in `processes`. The failure lasts until the
   * caller ends it. The process's name seeds its random stream, so overriding `name` in `settings` changes
   * results. The name must contain "|", so that it cannot clash with a name from the scenario.
   */
  addProcess({ kind: owner, index: subject }: InjectedPart, settings: Partial<FailureProcess> = {}): number {
    const process: FailureProcess = {
      name: `|${owner}|${subject}`,
      owner,
      subject,
      cause: this.#base.causes.length,
      lifetime: NEVER,
      repair: NEVER,
      crew: -1,
      diskLoss: 0,
      ...settings,
    };
    return this.#processes.push(process) - 1;
  }

  /**
   * Adds a scripted event that occurs only when the caller triggers it, and returns its index in `script`.
   */
  addEvent(part: ComponentRef, effects: Partial<ScriptedEvent>): number {
    const cause = this.#base.causes.length;
    const event = { at: Infinity, cause, part, processes: [], instances: [], maintenance: [], ...effects };
    return this.#script.push(event) - 1;
  }

  /** Adds a failure of `part` with the event that triggers it, and returns the event's index in `script`. */
  addFailure(part: InjectedPart, settings: Partial<FailureProcess> = {}): number {
    return this.addEvent(part, { processes: [this.addProcess(part, settings)] });
  }

  build(): Model {
    const causes = [...this.#base.causes, this.#causeName];
    return { ...this.#base, causes, processes: this.#processes, script: this.#script };
  }
}
