/** Before any test: they run what is built (vitest.config.ts), which must be what is written. */
import { execSync } from "node:child_process";

export function setup(): void {
  execSync("npm run --silent build", { stdio: "inherit" });
}
