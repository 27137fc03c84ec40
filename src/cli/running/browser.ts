import { spawn } from "node:child_process";
import { pathToFileURL } from "node:url";

const OPENERS: Partial<Record<NodeJS.Platform, string>> = { darwin: "open", win32: "explorer" };

/** Shows a file in the program that $BROWSER names, or in that of the desktop, without waiting for it; says so if there is none. */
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
