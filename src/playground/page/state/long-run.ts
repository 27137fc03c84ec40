/** The answer for one design, which sharpens in threads of its own. */
import { signal } from "@preact/signals";
import { proxy } from "comlink";
import type { ReplicationTask } from "../../../../workers/task.ts";
import type { Answer } from "../../../analysis/live/sharpen.ts";
import type { Design } from "../../simulator.ts";
import type { Clock } from "./clock.ts";
import { startThread } from "./thread.ts";

/** Cores are left for the page and its history. */
const THREADS = Math.max(1, Math.min(4, navigator.hardwareConcurrency - 2));

/** With two cores there is none to spare, and the answer waits while a failure is being watched. */
const GIVES_WAY = navigator.hardwareConcurrency <= 2;

export class LongRun {
  readonly answer = signal<Answer | undefined>(undefined);
  readonly isWorking = signal(false);
  /** Their names, in the order of the answer. */
  readonly services: readonly string[];
  readonly #design: Design;
  readonly #seed: string;
  readonly #clock: Clock;
  #work = new AbortController();

  constructor(design: Design, seed: string, services: readonly string[], clock: Clock) {
    this.#clock = clock;
    this.#design = design;
    this.#seed = seed;
    this.services = services;
  }

  /** Works until the answer is final, unless it is, or is being worked on. */
  async start(): Promise<void> {
    if (this.isWorking.peek() || this.answer.peek()?.isFinal) return;
    this.#work = new AbortController();
    this.isWorking.value = true;
    const { signal: ended } = this.#work;
    const threads = await Promise.all(
      Array.from({ length: THREADS }, () => startThread(this.#design, ended)),
    );
    let tasks = 0;
    const run = async (task: ReplicationTask) => {
      while (GIVES_WAY && this.#clock.isWatching.peek()) await new Promise(requestAnimationFrame);
      return threads[tasks++ % THREADS].run(task);
    };
    const tell = (answer: Answer) => {
      if (answer.replications >= (this.answer.peek()?.replications ?? 0)) this.answer.value = answer;
      if (answer.isFinal) this.stop();
    };
    await threads[0].sharpen(this.#seed, THREADS, proxy(run), proxy(tell));
  }

  /** The scenario that it is the answer of. */
  async text(): Promise<string> {
    const asking = new AbortController();
    const { scenario } = await (await startThread(this.#design, asking.signal)).asText([]);
    asking.abort();
    return scenario;
  }

  /** What is known so far stays. */
  stop(): void {
    this.#work.abort();
    this.isWorking.value = false;
  }
}
