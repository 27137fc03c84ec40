/**
 * Builds and runs the C benchmark in bench/limit, if a C compiler is installed. The benchmark shows how fast
 * the simulator's inner loops could run at best on this machine.
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const folder = mkdtempSync(join(tmpdir(), "quorate-limit-"));
try {
  const program = join(folder, "hold");
  execFileSync("cc", ["-O2", "-o", program, "bench/limit/hold.c", "-lm"], { stdio: "pipe" });
  console.log("\nthe same in C");
  execFileSync(program, { stdio: "inherit" });
} catch (error) {
  if (!(error instanceof Error && "code" in error && error.code === "ENOENT")) throw error;
  console.log("\nno C compiler here: the limit in C is left out");
} finally {
  rmSync(folder, { recursive: true, force: true });
}
