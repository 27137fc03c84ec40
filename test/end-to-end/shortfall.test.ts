/** Tests that a run that stops short of its precision says for which services, and how to continue. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();

/**
 * Each host fails 8760 / (mtbf + 1) times a year for an exponential hour, so its yearly downtime has a
 * relative variance of 2 / 10 with the default `mtbf`, and ±5 % takes 0.2 * (1.96 / 0.05)^2 = 307 replications.
 */
function scenario(services: number, mtbf = "875h"): string {
  return `clusters:
  site: {platform: plain, hosts: {web: {count: 1, failures: {crash: {mtbf: ${mtbf}, mttr: 1h}}}}}
services:
${Array.from({ length: services }, (_, i) => `  team-${i + 1}-shop: {needs: web}`).join("\n")}
`;
}

const LIMITED = ["--method", "plain", "--precision", "5%", "--max-replications", "100", "-o", "out"];
const command = async (...args: string[]) => (await quorate([...args, "-q"], inFolder())).stdout;
const unwrapped = (text: string) => text.replaceAll("\\", "").replace(/\s+/g, " ");

test("160 imprecise services take one warning, which gives the need and the command", async () => {
  writeScenario(inFolder("s.yaml"), scenario(160));
  const stdout = await command("run", "s.yaml", ...LIMITED, "--no-report");
  const lines = stdout.trimEnd().split("\n");
  expect(lines.length).toBeLessThanOrEqual(27);
  expect(lines.filter(({ length }) => length > 80)).toEqual([]);
  const [, needed] =
    /team-3-shop and 157 others are imprecise: up to ±[\d.]+ %\. ±5 % needs about (\d+) replications \(\d.*? more\)\..* Next: quorate resume out --precision 5%/.exec(
      unwrapped(stdout),
    ) ?? [];
  // The estimate aims at 0.9 of the width, which takes 307 / 0.81 = 379 replications.
  expect(Number(needed)).toBeGreaterThan(379 / 1.5);
  expect(Number(needed)).toBeLessThan(379 * 1.5);
});

test("JSON, Markdown and the report agree, and the report does not depend on timing", async () => {
  writeScenario(inFolder("s.yaml"), scenario(1));
  const { shortfall, timing } = JSON.parse(await command("run", "s.yaml", ...LIMITED, "--json"));
  const report = readFileSync(inFolder("out/report.html"), "utf8");
  expect(shortfall).toMatchObject({
    services: ["team-1-shop"],
    precision: 0.05,
    command: "quorate resume out --precision 5%",
  });
  const perReplication = (timing.wall_s - timing.pilot_s) / 100;
  expect(timing.shortfall_s).toBeCloseTo((shortfall.replications - 100) * perReplication, 9);
  const need = `about ${shortfall.replications} replications (${shortfall.replications / 100} times the simulation time)`;
  expect(unwrapped(report)).toContain(need);
  expect(unwrapped(report)).toContain("quorate resume . --precision 5%");
  // This command only reads saved replications, so it cannot know how long new ones take.
  const markdown = unwrapped(await command("resume", "out", "--markdown"));
  expect(markdown).toContain(need);
  expect(markdown).toContain(shortfall.command);
  expect(readFileSync(inFolder("out/report.html"), "utf8")).toBe(report);
  const resumed = await quorate(["resume", ".", "--precision", "5%", "--json", "-q"], inFolder("out"));
  expect(JSON.parse(resumed.stdout).method.services[0].reached).toBeLessThanOrEqual(0.05);
  expect(JSON.parse(resumed.stdout)).not.toHaveProperty("shortfall");
});

test.each(["compare", "run"])("%s with two files gives one command for the whole folder", async (name) => {
  writeScenario(inFolder("a.yaml"), scenario(1));
  writeScenario(inFolder("b.yaml"), scenario(1, "500h"));
  const stdout = await command(name, "a.yaml", "b.yaml", ...LIMITED, "--no-report");
  expect(stdout.match(/quorate resume .*/g)).toEqual(["quorate resume out --precision 5%"]);
  expect(await command("resume", "out", "--precision", "5%", "--no-report")).not.toContain("imprecise");
});

test("a need above the default maximum is given as a size, and a service without outages has none", async () => {
  writeScenario(inFolder("s.yaml"), scenario(1));
  const { shortfall } = JSON.parse(await command("run", "s.yaml", ...LIMITED, "-p", "0.1%", "--json"));
  expect(shortfall.command).toBe(`quorate resume out --replications ${shortfall.replications}`);
  writeScenario(inFolder("s.yaml"), scenario(1, "1000000y"));
  const stdout = unwrapped(await command("run", "s.yaml", ...LIMITED, "--no-report"));
  expect(stdout).toContain("team-1-shop is imprecise: no outage occurred");
  expect(stdout).not.toContain("quorate resume");
});
