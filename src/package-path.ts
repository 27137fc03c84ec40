import { fileURLToPath } from "node:url";

/** The absolute path of a file or folder that ships with the package, such as `docs`. This module runs from dist/src/. */
export function packagePath(path: string): string {
  return fileURLToPath(new URL(`../../${path}`, import.meta.url));
}
