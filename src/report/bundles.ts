import { readFileSync } from "node:fs";

/** Returns the text of a script or style sheet that `npm run build` bundled for embedding in a page. */
export function readBundle(name: "main.js" | "main.css" | "worker.js" | "report.css"): string {
  return readFileSync(new URL(`../../bundles/${name}`, import.meta.url), "utf8");
}
