/**
 * Vitest's global setup (vitest.config.ts). Some tests run the built code, so it is rebuilt from the current
 * sources first.
 */
import { execSync } from "node:child_process";

export function setup(): void {
  execSync("npm run --silent build", { stdio: "inherit" });
}
