/** Runs all benchmarks in sequence or, with --quick, only the regression guard. Run: npm run bench */
await import("./guard.ts");
if (!process.argv.includes("--quick")) {
  await import("./branches.ts");
  await import("./event-queue.ts");
  await import("./limit.ts");
  await import("./placement.ts");
  await import("./reference.ts");
  await import("./size.ts");
  await import("./workers.ts");
}
