/** Writes the times and the peak memory of a measured command to file descriptor 4 when it exits. */
if (require("node:worker_threads").isMainThread) {
  process.on("exit", () => {
    const elapsed = performance.now() / 1000;
    const busy = elapsed - performance.nodeTiming.idleTime / 1000;
    const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
    const usage = { elapsed, busy, cpu: (userCPUTime + systemCPUTime) / 1e6, megabytes: maxRSS / 1024 };
    require("node:fs").writeFileSync(4, JSON.stringify(usage));
  });
}
