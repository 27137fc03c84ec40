import { readFileSync } from "node:fs";

/** Text of a script or style sheet that `npm run build` has bundled for pages to hold. */
export function built(name: "main.js" | "main.css" | "worker.js" | "report.css"): string {
  return readFileSync(new URL(`../../bundles/${name}`, import.meta.url), "utf8");
}
