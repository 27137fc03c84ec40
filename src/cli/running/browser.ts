import { spawn } from "node:child_process";
import { pathToFileURL } from "node:url";

const OPENERS: Partial<Record<NodeJS.Platform, string>> = { darwin: "open", win32: "explorer" };

/**
 * Opens `file` in $BROWSER or the desktop's default program, without waiting. Prints a notice if that fails.
 */
export function openInBrowser(file: string): void {
  const opener = process.env.BROWSER || (OPENERS[process.platform] ?? "xdg-open");
  spawn(opener, [pathToFileURL(file).href], { detached: true, stdio: "ignore" })
    .on("error", () =>
      process.stderr.write(
        `Could not start a browser with ${opener}. Open the HTML file manually, or set BROWSER.\n`,
      ),
    )
    .unref();
}
