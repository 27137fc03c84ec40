/** Starts the web workers that run all simulations, so that the page stays responsive. */
import { type Remote, wrap } from "comlink";
import type { Problem } from "../../../scenario/load/problems.ts";
import type { PlaygroundPageData } from "../../contents.ts";
import type { EditOutcome, PlaygroundDesign, PlaygroundSimulator } from "../../simulator.ts";

/** The data that `quorate play` embedded in the page: the initial views and the worker's source code. */
export const PAGE_DATA: PlaygroundPageData = JSON.parse(document.getElementById("contents")!.textContent);

const SCRIPT = URL.createObjectURL(new Blob([PAGE_DATA.worker], { type: "text/javascript" }));

/** The scenario is invalid. */
export class InvalidDesignError extends Error {
  readonly problems: readonly Problem[];

  constructor(message: string, problems: readonly Problem[]) {
    super(message);
    this.problems = problems;
  }
}

/**
 * Starts a worker for `design`, and rejects with an `InvalidDesignError` if the design is invalid. Aborting
 * `signal` terminates the worker, and its pending calls then never settle.
 */
export function startSimulationWorker(
  design: PlaygroundDesign,
  signal: AbortSignal,
): Promise<Remote<PlaygroundSimulator>> {
  const worker = new Worker(SCRIPT);
  signal.addEventListener("abort", () => worker.terminate());
  const Simulator = wrap<typeof PlaygroundSimulator>(worker);
  const explain = async ({ message }: Error): Promise<never> => {
    throw new InvalidDesignError(message, await Simulator.problemsOf(design));
  };
  return new Promise((resolve, reject) => {
    worker.onerror = ({ message }) =>
      reject(
        new Error(
          message || "The browser blocked the web worker that runs the simulation. Try another browser.",
        ),
      );
    new Simulator(design).catch(explain).then(resolve, reject);
  });
}

/** Returns the outcome of `PlaygroundSimulator.edit`, from a worker of its own. */
export async function editInWorker(
  ...args: Parameters<typeof PlaygroundSimulator.edit>
): Promise<EditOutcome> {
  const worker = new Worker(SCRIPT);
  try {
    return await wrap<typeof PlaygroundSimulator>(worker).edit(...args);
  } finally {
    worker.terminate();
  }
}
