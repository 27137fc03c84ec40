import { existsSync, readFileSync } from "node:fs";

/** Returns the version of the quorate package. */
export function version(): string {
  // The compiled file in dist/ is one folder deeper than the source.
  const candidates = ["../package.json", "../../package.json"];
  const file = candidates.map((path) => new URL(path, import.meta.url)).find((url) => existsSync(url));
  if (file === undefined) throw new Error("package.json of quorate is missing");
  return (JSON.parse(readFileSync(file, "utf8")) as { version: string }).version;
}
