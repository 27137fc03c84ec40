/** Real browsers for the tests of pages: those of the system, driven by Playwright, with the network off. */
import { existsSync } from "node:fs";
import {
  type Browser,
  type BrowserContext,
  type BrowserContextOptions,
  chromium,
  firefox,
  type Page,
} from "playwright-core";
import { hasTool } from "../../support/tools.ts";

export const BROWSERS = ["chromium", "firefox"] as const;
export type BrowserName = (typeof BROWSERS)[number];

const USUAL = {
  chromium: ["chromium", "chromium-browser", "google-chrome"],
  firefox: ["firefox-esr", "firefox"],
};

/** QUORATE_CHROMIUM and QUORATE_FIREFOX are paths of those that are elsewhere. */
function pathOf(name: BrowserName): string | undefined {
  return (
    process.env[`QUORATE_${name.toUpperCase()}`] ??
    USUAL[name].map((one) => `/usr/bin/${one}`).find(existsSync)
  );
}

export function browserIsMissing(name: BrowserName): boolean {
  const path = pathOf(name);
  const remedy = `Install it in /usr/bin, or set QUORATE_${name.toUpperCase()} to its path.`;
  return !hasTool(name, path !== undefined && existsSync(path), remedy);
}

export function startBrowser(name: BrowserName): Promise<Browser> {
  const executablePath = pathOf(name);
  if (name === "firefox") return firefox.launch({ channel: "moz-firefox", executablePath });
  const quiet = ["background-networking", "component-update", "sync", "gpu", "quic"].map(
    (what) => `--disable-${what}`,
  );
  return chromium.launch({ executablePath, args: ["--no-first-run", ...quiet] });
}

/** A page that was opened, and all that went wrong or out of the house since. */
export interface Visit {
  readonly page: Page;
  readonly context: BrowserContext;
  /** Console errors and warnings, errors of scripts, dialogs, and requests other than for the page itself. */
  readonly complaints: readonly string[];
}

/** Opens a file. Whatever it asks for besides is refused and noted. */
export async function visit(
  browser: Browser,
  url: string,
  options: BrowserContextOptions = {},
): Promise<Visit> {
  const context = await browser.newContext({ offline: true, ...options });
  const complaints: string[] = [];
  await context.route("**", (route) => {
    if (route.request().url() === url || route.request().url().startsWith("blob:")) return route.continue();
    complaints.push(`request for ${route.request().url()}`);
    return route.abort();
  });
  const page = await context.newPage();
  page.on("console", (message) => {
    if (["error", "warning"].includes(message.type())) complaints.push(message.text());
  });
  page.on("pageerror", (error) => complaints.push(String(error)));
  page.on("dialog", (dialog) => {
    complaints.push(`dialog: ${dialog.message()}`);
    return dialog.dismiss();
  });
  await page.goto(url);
  return { page, context, complaints };
}
