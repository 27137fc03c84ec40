/** Provides a built checkout of the commit against which the time to an answer is measured. */
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { homedir } from "node:os";
import { join, resolve } from "node:path";

/** The releases that rows are measured against, each with the variable that can name a built checkout. */
const BASELINES = {
  "0.3.0": { commit: "efbb1aed", variable: "QUORATE_BEFORE" },
  "0.6.0": { commit: "bd635ef5", variable: "QUORATE_0_6_0" },
  "0.7.0": { commit: "a04380a7", variable: "QUORATE_0_7_0" },
  "0.8.0": { commit: "197488e6", variable: "QUORATE_0_8_0" },
  "0.9.0": { commit: "50562de9", variable: "QUORATE_0_9_0" },
} as const;

export type Baseline = keyof typeof BASELINES;

/** Returns the checkout that its variable names, or else builds the commit once in the user's cache. */
export function checkoutBefore(release: Baseline = "0.3.0"): string {
  const { commit, variable } = BASELINES[release];
  const given = process.env[variable];
  if (given && !existsSync(join(given, "dist")))
    throw new Error(`${variable} must name a built checkout of ${commit}, but ${given} has no dist folder.`);
  if (given) return resolve(given);
  const cache = join(process.env.XDG_CACHE_HOME || join(homedir(), ".cache"), "quorate-bench");
  const checkout = join(cache, commit);
  if (existsSync(checkout)) return checkout;
  console.log(`Building commit ${commit} in ${checkout}.`);
  mkdirSync(cache, { recursive: true });
  // The folder gets its final name only after a successful build.
  const staged = mkdtempSync(join(cache, "building-"));
  const run = (cwd: string, program: string, ...args: string[]): void =>
    void execFileSync(program, args, { cwd, stdio: ["ignore", "ignore", "inherit"] });
  try {
    run(".", "git", "archive", "--output", join(staged, "source.tar"), commit);
    run(staged, "tar", "-xf", "source.tar");
    rmSync(join(staged, "source.tar"));
    run(staged, "npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund");
    run(staged, "npm", "run", "build");
    renameSync(staged, checkout);
  } catch (error) {
    rmSync(staged, { recursive: true, force: true });
    throw new Error(
      `Commit ${commit} could not be built. Fetch the full git history, or set ${variable} to a built checkout.`,
      { cause: error },
    );
  }
  return checkout;
}
