/** Writes a `LoggedTask` (shares.ts) for each task of a measured command to file descriptor 4 when it exits. */
const log = new Map();

/**
 * @param {Partial<import("../../workers/task.ts").ReplicationTask> & { kind?: string }} task
 * @returns {string}
 */
function phaseOf({ seed, plan, isTuning, kind }) {
  if (seed === undefined) return kind === "path" || kind === "placements" ? "closing" : "search";
  if (plan?.probe !== undefined) return "probes";
  return isTuning ? "pilot" : "run";
}

if (require("node:worker_threads").isMainThread) {
  require("node:diagnostics_channel").subscribe("quorate:task", ({ task, result }) => {
    const now = performance.now() / 1000;
    if (result === undefined) log.set(task, { phase: phaseOf(task), submitted: now });
    else Object.assign(log.get(task), { finished: now, busy: result.value?.busy });
  });
  process.on("exit", () => require("node:fs").writeFileSync(4, JSON.stringify([...log.values()])));
}
