/** All benchmarks, one after the other, or with --quick only what must not become slow again. Run: npm run bench */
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
