import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { packagePath } from "../package-path.ts";

/** Returns the text of a script or style sheet that `npm run build` bundled for embedding in a page. */
export function readBundle(name: "main.js" | "main.css" | "worker.js" | "report.css" | "tables.js"): string {
  return readFileSync(packagePath(`dist/bundles/${name}`), "utf8");
}

/** Returns the hash by which a content security policy allows the inline script or style `text`. */
export function contentSecurityHash(text: string): string {
  return `'sha256-${createHash("sha256").update(text).digest("base64")}'`;
}
