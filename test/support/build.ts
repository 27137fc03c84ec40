/**
 * Vitest's global setup (vitest.config.ts). Tests run the built code, so it is rebuilt from the current sources
 * first. The build skips type checking, which takes most of its time and is the job of `npm run typecheck`.
 */
import { execSync } from "node:child_process";

export function setup(): void {
  execSync("npx tsc -p tsconfig.build.json --noCheck && npm run --silent bundle", {
    stdio: "inherit",
    timeout: 600_000,
  });
}
