/** Starts the web workers that run all simulations, so that the page stays responsive. */
import { type Remote, wrap } from "comlink";
import type { PlaygroundPageData } from "../../contents.ts";
import type { PlaygroundDesign, PlaygroundSimulator } from "../../simulator.ts";

/** The data that `quorate play` embedded in the page: the initial views and the worker's source code. */
export const PAGE_DATA: PlaygroundPageData = JSON.parse(document.getElementById("contents")!.textContent);

const SCRIPT = URL.createObjectURL(new Blob([PAGE_DATA.worker], { type: "text/javascript" }));

/**
 * Starts a worker for `design`, and rejects if the design is invalid. Aborting `signal` terminates the
 * worker, and its pending calls then never settle.
 */
export function startSimulationWorker(
  design: PlaygroundDesign,
  signal: AbortSignal,
): Promise<Remote<PlaygroundSimulator>> {
  const worker = new Worker(SCRIPT);
  signal.addEventListener("abort", () => worker.terminate());
  return new Promise((resolve, reject) => {
    worker.onerror = ({ message }) =>
      reject(
        new Error(
          message || "The browser blocked the web worker that runs the simulation. Try another browser.",
        ),
      );
    new (wrap<typeof PlaygroundSimulator>(worker))(design).then(resolve, reject);
  });
}
