/**
 * Gives access to the fixtures of a release: its scenarios, and the output that record.mjs recorded with it.
 */
import { cpSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { beforeEach } from "vitest";
import { useTemporaryFolder } from "../../../support/temporary-folder.ts";

export const RELEASES = ["0.1.0", "0.2.0"] as const;

export function fixture(release: string, name = ""): string {
  return fileURLToPath(new URL(`${release}/${name}`, import.meta.url));
}

export function recordOf(release: string) {
  return JSON.parse(readFileSync(fixture(release, "recorded.json"), "utf8"));
}

/** Gives each test a folder with a copy of the fixtures of a release. */
export function useFixtures(release: string): (...names: string[]) => string {
  const inFolder = useTemporaryFolder();
  beforeEach(() => cpSync(fixture(release), inFolder(), { recursive: true }));
  return inFolder;
}
