import { readFileSync, writeFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate, REPOSITORY, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();
const EXAMPLE = `${REPOSITORY}/examples/synthetic-outages.csv`;
// The example log was drawn from Weibull lifetimes with shape 0.7 and mean 120 d, and lognormal repair times
// with median 2 h and sigma 1.2.
const WINDOW = ["--from", "2023-01-01", "--until", "2026-01-01", "--population", "24"];

interface Bounds {
  readonly lower: number;
  readonly upper: number;
}

test("the intervals for the example log contain the true parameters, and the fitted fragment runs", async () => {
  const args = ["fit", EXAMPLE, ...WINDOW, "--json", "--fragment", "fragment.yaml"];
  const { code, stdout, stderr } = await quorate(args, inFolder());
  expect(stderr).toBe("");
  expect(code).toBe(0);
  const { quantities, fragment } = JSON.parse(stdout);
  const [lifetime, repair] = quantities;
  expect(lifetime).toMatchObject({ quantity: "lifetime", verdict: "fits", take: "weibull" });
  expect(repair).toMatchObject({ quantity: "repair", verdict: "fits", take: "lognormal" });
  const within = (value: number, { lower, upper }: Bounds) => {
    expect(lower).toBeLessThan(value);
    expect(upper).toBeGreaterThan(value);
  };
  within(0.7, lifetime.families[0].estimates.shape);
  within(120 * 86_400, lifetime.families[0].estimates.mean_s);
  within(1.2, repair.families[0].estimates.sigma);
  within(7200, repair.families[0].estimates.median_s);
  expect(
    lifetime.families.map(({ weight }: { weight: number }) => weight).reduce((a: number, b: number) => a + b),
  ).toBeCloseTo(1, 9);
  expect(lifetime.families[0].goodness_of_fit.simulations).toBe(999);

  const text = readFileSync(inFolder("fragment.yaml"), "utf8");
  expect(text).toMatch(/^# Fitted by quorate fit to /);
  expect(parse(text)).toEqual(parse(fragment));
  const pasted = text.replaceAll(/^(?=.)/gm, "            ");
  const scenario = `clusters:\n  site:\n    platform: plain\n    hosts:\n      host:\n        failures:\n          crash:\n${pasted}services:\n  s: {needs: site}\n`;
  const run = await quorate(
    ["run", writeScenario(inFolder("t.yaml"), scenario), "-n", "3", "--method", "plain", "-q"],
    inFolder(),
  );
  expect(run.stderr).toBe("");
  expect(run.code).toBe(0);
});

test("the text output has sentences, tables, plots and a fragment, fits the terminal, and is colored only on request", async () => {
  const { code, stdout } = await quorate(["fit", EXAMPLE, ...WINDOW, "--simulations", "19"], inFolder());
  expect(code).toBe(0);
  expect(stdout).toContain("The Weibull distribution fits best");
  expect(stdout).toMatch(/Weibull shape +0\.\d+ \(0\.\d+ … 0\.\d+\)/);
  expect(stdout).toMatch(/lognormal median +[\d.]+ h \(/);
  expect(stdout).toMatch(/100 % ┤[█▓░]/);
  expect(stdout).toContain("19 bootstrap samples");
  expect(stdout).toMatch(
    /in your scenario:\n\n {2}lifetime: \{weibull: .*\n {2}renewed: repair\n {2}repair: \{median: /,
  );
  expect(Math.max(...stdout.split("\n").map((line) => line.length))).toBeLessThanOrEqual(80);
  expect(stdout).not.toContain("\u001b");
  const colored = await quorate(["fit", EXAMPLE, "--simulations", "19"], inFolder(), { FORCE_COLOR: "1" });
  expect(colored.stdout).toContain("\u001b");
  const plain = await quorate(["fit", EXAMPLE, "--simulations", "19"], inFolder(), {
    FORCE_COLOR: "1",
    NO_COLOR: "1",
  });
  expect(plain.stdout).not.toContain("\u001b");
});

test("reads a UTF-16 export from PowerShell and matches it to the hosts of a scenario", async () => {
  const tickets = readFileSync(`${REPOSITORY}/examples/backtest/tickets.csv`, "utf8").replaceAll(
    "\n",
    "\r\n",
  );
  writeFileSync(inFolder("tickets.csv"), `\uFEFF${tickets}`, "utf16le");
  const site = [
    "--scenario",
    `${REPOSITORY}/examples/backtest/site.yaml`,
    "--from",
    "2025-01-01",
    "--zone",
    "CET",
  ];
  const { stdout } = await quorate(
    ["fit", "tickets.csv", ...site, "--simulations", "19", "--json"],
    inFolder(),
  );
  expect(JSON.parse(stdout).summary).toBe(
    "18 outages on 13 of 24 components, observed until 2025-12-31 15:12 UTC",
  );
});

test("the same seed gives the same bytes", async () => {
  const run = async (seed: string) =>
    (await quorate(["fit", EXAMPLE, "--seed", seed, "--simulations", "19", "--json"], inFolder())).stdout;
  const first = await run("7");
  expect(await run("7")).toBe(first);
  expect(await run("8")).not.toBe(first);
});

describe("exits with 2 and explains the problem", () => {
  test.each<[string, string, string[], RegExp]>([
    ["a bad cell", "ttf_h\n1\nx\n", [], /^bad\.csv:3:1 "x" is not a duration.*\n$/],
    ["no usual name", "a,b\n1,2\n", [], /no column name was recognized; specify --start and --end/],
    ["an unknown column", "ttf_h\n1\n", ["--column", "tff_h"], /did you mean "ttf_h"\?/],
    ["a log without ends", "start,x\n2026-01-01,1\n", ["--start", "start"], /no end time column was found/],
    [
      "dates of either order",
      "start,end\n1/2/26,1/3/26\n",
      [],
      /^bad\.csv:2:1 .*--dates us or --dates european/,
    ],
    ["no zone", "start,end\n", ["--zone", "Mars/Olympus"], /time zone such as Europe\/Berlin/],
    [
      "a period backwards",
      "start,end\n",
      ["--from", "2026-01-01", "--until", "2025-01-01"],
      /later than --from/,
    ],
    ["both kinds", "ttf_h\n1\n", ["--column", "ttf_h", "--from", "2026-01-01"], /use only one of them/],
    ["an unknown unit", "ttf\n1\n", ["--unit", "fortnights"], /It must be one of us, ms, s, min, h, d, w, y/],
    ["too few simulations", "ttf_h\n1\n", ["--simulations", "5"], /from 19 to 100000/],
    [
      "no place for the fragment",
      "ttf_h\n1\n2\n",
      ["--fragment", "no/such/folder.yaml"],
      /the parent folder does not exist; create it first/,
    ],
  ])("given %s", async (_, text, args, message) => {
    writeFileSync(inFolder("bad.csv"), text);
    const { code, stderr, stdout } = await quorate(["fit", "bad.csv", ...args], inFolder());
    expect(stderr).toMatch(message);
    expect(stderr).not.toMatch(/at .*\.js/);
    expect(stdout).toBe("");
    expect(code).toBe(2);
  });

  test("given a file that does not exist", async () => {
    const { code, stderr } = await quorate(["fit", "none.csv"], inFolder());
    expect(stderr).toContain("there is no such file");
    expect(code).toBe(2);
  });
});

test("fits 20,000 rows of which a third are censored", async () => {
  const rows = Array.from(
    { length: 20_000 },
    (_, i) => `${(-Math.log((i + 0.5) / 20_000) * 100).toFixed(6)},${i % 3 === 0}`,
  );
  writeFileSync(inFolder("large.csv"), `ttf_h,censored\n${rows.join("\n")}\n`);
  const { code, stdout } = await quorate(["fit", "large.csv", "--json", "--simulations", "19"], inFolder());
  expect(code).toBe(0);
  const [{ ended, censored }] = JSON.parse(stdout).quantities;
  expect([ended, censored]).toEqual([13_333, 6_667]);
});
