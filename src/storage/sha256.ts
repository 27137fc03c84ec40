import { createHash } from "node:crypto";

/** Returns the hexadecimal SHA-256 hash of the concatenated `contents`. */
export function sha256(contents: Iterable<Uint8Array | string>): string {
  const hash = createHash("sha256");
  for (const content of contents) hash.update(content);
  return hash.digest("hex");
}
