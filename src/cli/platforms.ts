/** `quorate platforms`: the platforms there are; what one of them does, what can be chosen and tuned of it, and why. */
import type { Command } from "commander";
import { legacyJson } from "../compat/cli/index.ts";
import { jsonText } from "../report/json/text.ts";
import { appearanceOf } from "../report/terminal/appearance.ts";
import { UsageError } from "../usage-error.ts";

export function register(program: Command): void {
  program
    .command("platforms")
    .description("list the platforms, or print what one does, what can be chosen and tuned, with sources")
    .argument("[name]", "a platform")
    .option("--json", "print JSON")
    .addHelpText("after", HELP)
    .action(platforms);
}

const HELP = `
What is chosen or tuned stands at a cluster:
  recovery: {ha: {isolation: power-off}}
  platform: {openstack: {service_down_time: 120s}}`;

async function platforms(name: string | undefined, { json = false }: { json?: boolean }): Promise<void> {
  const { PLATFORMS } = await import("../platforms/index.ts");
  const { withMethods, withSettings } = await legacyJson();
  const look = appearanceOf(process.stdout);
  if (name === undefined) {
    const list = PLATFORMS.map(({ name: known, title, recovery }) => ({
      name: known,
      title,
      recovery: Object.keys(recovery),
    }));
    const width = Math.max(...PLATFORMS.map((known) => known.name.length));
    const lines = list.map((one) => `${look.colors.bold(one.name.padEnd(width))}  ${one.title}`);
    process.stdout.write(
      json ? jsonText({ version: 1, platforms: list.map(withMethods) }) : `${lines.join("\n")}\n`,
    );
    return;
  }
  const platform = PLATFORMS.find((known) => known.name === name);
  if (platform === undefined) {
    const { suggestion } = await import("../text/nearest.ts");
    const names = PLATFORMS.map((known) => known.name);
    throw new UsageError(`there is no platform ${JSON.stringify(name)}; ${suggestion(name, names)}`);
  }
  const { platformText } = await import("../report/terminal/platform.ts");
  process.stdout.write(
    json
      ? jsonText({ version: 1, ...withSettings(platform) })
      : `${platformText(platform, look).join("\n")}\n`,
  );
}
