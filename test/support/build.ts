/**
 * Vitest's global setup (vitest.config.ts). Tests run the built code, so it is rebuilt first if the sources have
 * changed. The build skips type checking, which takes most of its time and is the job of `npm run typecheck`.
 */
import { execSync } from "node:child_process";

export function setup(): void {
  execSync("node scripts/build.mjs --no-check", {
    stdio: "inherit",
    timeout: 600_000,
  });
}
