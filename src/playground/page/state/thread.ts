/** Threads: all simulating is done in them, so that the page never stands still. */
import { type Remote, wrap } from "comlink";
import type { Contents } from "../../contents.ts";
import type { Design, Simulator } from "../../simulator.ts";

export const CONTENTS: Contents = JSON.parse(document.getElementById("contents")!.textContent);

const SCRIPT = URL.createObjectURL(new Blob([CONTENTS.worker], { type: "text/javascript" }));

/** A thread that `signal` ends; what it was asked then is never answered. Rejects with what is wrong in the design. */
export function startThread(design: Design, signal: AbortSignal): Promise<Remote<Simulator>> {
  const worker = new Worker(SCRIPT);
  signal.addEventListener("abort", () => worker.terminate());
  return new Promise((resolve, reject) => {
    worker.onerror = ({ message }) =>
      reject(
        new Error(
          message || "The browser blocked the web worker that runs the simulation. Try another browser.",
        ),
      );
    new (wrap<typeof Simulator>(worker))(design).then(resolve, reject);
  });
}
