import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { readTable } from "../../src/storage/read-table.ts";
import { DIFFERENCES_TABLE, METRICS_TABLE, REPLICATIONS_TABLE } from "../../src/tables/tables.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate, twoOfThree, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();

const VARIANTS = `${twoOfThree()}variants:
  five:
    clusters.site.hosts.host.count: 5
    services.two-of-three.needs: 3 of host
  same: {}
`;

const file = (text = VARIANTS) => writeScenario(inFolder("small.yaml"), text);
const REPLICATIONS_PER_RUN = 50;
/**
 * Runs `quorate compare` with plain Monte Carlo and `REPLICATIONS_PER_RUN` replications, unless `args`
 * override that.
 */
const compare = (...args: string[]) =>
  quorate(
    ["compare", "--method", "plain", "-n", String(REPLICATIONS_PER_RUN), ...args, "-q", "--no-report"],
    inFolder(),
  );
/** Runs `quorate run` with the same options as `compare`. */
const run = (...args: string[]) =>
  quorate(
    ["run", "--method", "plain", "-n", String(REPLICATIONS_PER_RUN), ...args, "-q", "--no-report"],
    inFolder(),
  );

describe("quorate compare", () => {
  it("compares a scenario with its variants and reports which is best", async () => {
    const { code, stdout, stderr } = await compare(file(), "--out", "out", "-n", "200", "--full");
    expect(stderr).toBe("");
    expect(code).toBe(0);
    const text = stdout.replace(/\s+/g, " ");
    expect(text).toMatch(/five is the best of 3: its downtime per year is [^:]* less than small/);
    expect(text).toContain("no significant difference between small, five and same");
    expect(readdirSync(inFolder("out")).sort()).toEqual(
      [
        "causes.arrow",
        "designs.arrow",
        "differences.arrow",
        "five",
        "metrics.arrow",
        "request.json",
        "run.json",
        "same",
        "SHA256SUMS",
        "small",
      ].sort(),
    );
  });

  it("writes differences that match the tables of the variants", async () => {
    await compare(file(), "--out", "out");
    const rowsOf = async (variant: string) => {
      const { columns, names } = await readTable(
        inFolder("out", variant, REPLICATIONS_TABLE.file),
        REPLICATIONS_TABLE,
      );
      const service = names.service.indexOf("two-of-three");
      return [...columns.downtime_s].filter((_, row) => columns.service[row] === service);
    };
    const [small, five] = [await rowsOf("small"), await rowsOf("five")];
    const mean = small.reduce((sum, seconds, i) => sum + five[i] - seconds, 0) / small.length / 2;
    const { columns, names, rows } = await readTable(
      inFolder("out", DIFFERENCES_TABLE.file),
      DIFFERENCES_TABLE,
    );
    const matchingRows = Array.from({ length: rows }, (_, row) => row).filter(
      (row) =>
        names.service[columns.service[row]] === "two-of-three" &&
        names.metric[columns.metric[row]] === "downtime_per_year" &&
        names.variant[columns.variant[row]] === "five" &&
        names.than[columns.than[row]] === "small",
    );
    expect(matchingRows).toHaveLength(1);
    expect(columns.estimate[matchingRows[0]]).toBeCloseTo(mean, 6);
    expect(columns.comparisons[matchingRows[0]]).toBe(3);
    expect(columns.replications[matchingRows[0]]).toBe(REPLICATIONS_PER_RUN);
  });

  it("stores each variant as a run that equals a standalone run and can be replayed", async () => {
    const path = file();
    await compare(path, "--out", "out");
    await run(path, "--out", "alone");
    const metrics = (folder: string) => readFileSync(inFolder(folder, METRICS_TABLE.file));
    expect(metrics("out/small").equals(metrics("alone"))).toBe(true);
    const replay = await quorate(["replay", "out/five", "--replication", "3", "--json"], inFolder());
    expect(replay.stderr).toBe("");
    const replayed = JSON.parse(replay.stdout);
    const { columns, names, rows } = await readTable(
      inFolder("out/five", REPLICATIONS_TABLE.file),
      REPLICATIONS_TABLE,
    );
    const row = Array.from({ length: rows }, (_, i) => i).find(
      (i) => columns.replication[i] === 3 && names.service[columns.service[i]] === "two-of-three",
    ) as number;
    const service = replayed.services.find((entry: { service: string }) => entry.service === "two-of-three");
    expect(service.downtime_s).toBe(columns.downtime_s[row]);
  });

  it("writes the same bytes with one thread as with two", async () => {
    const path = file();
    await compare(path, "--out", "one", "--workers", "1");
    await compare(path, "--out", "two", "--workers", "2");
    for (const table of ["differences.arrow", "five/outages.arrow", "same/replications.arrow"]) {
      expect(readFileSync(inFolder("one", table)).equals(readFileSync(inFolder("two", table)))).toBe(true);
    }
  });

  it("compares several files and prints the whole result as JSON", async () => {
    const a = file(twoOfThree());
    const b = writeScenario(inFolder("b.yaml"), twoOfThree().replace("20h", "10h"));
    const { stdout, code } = await compare(a, b, "--json");
    expect(code).toBe(0);
    const { conclusions, differences, runs, folder } = JSON.parse(stdout);
    expect(folder).toBe("results/small-vs-b-1");
    expect(conclusions[0]).toMatchObject({ service: "two-of-three", kind: "best", best: "b" });
    expect(differences).toHaveLength(4);
    expect(runs.map(({ scenario }: { scenario: { name: string } }) => scenario.name)).toEqual(["small", "b"]);
  });

  it("exits with 99 only when every variant misses its objective", async () => {
    const text = VARIANTS.replace("99.9%", "99.9999%");
    expect((await compare(file(text), "--out", "out")).code).toBe(99);
  });

  it("replaces an earlier comparison and removes variants that no longer exist", async () => {
    await compare(file(), "--out", "out", "-n", "3");
    const { stdout, code } = await compare(
      file(VARIANTS.replace("  same: {}\n", "")),
      "--out",
      "out",
      "-n",
      "3",
      "--full",
    );
    expect(code).toBe(0);
    expect(stdout).toMatch(/replacing\s+an\s+earlier\s+result/);
    expect(existsSync(inFolder("out", "same"))).toBe(false);
    expect(existsSync(inFolder("out", "five", "run.json"))).toBe(true);
  });

  it("keeps files that it did not write", async () => {
    await compare(file(), "--out", "out", "-n", "3");
    writeFileSync(inFolder("out", "same", "notes.txt"), "mine");
    await compare(file(VARIANTS.replace("  same: {}\n", "")), "--out", "out", "-n", "3");
    expect(readFileSync(inFolder("out", "same", "notes.txt"), "utf8")).toBe("mine");
    writeFileSync(inFolder("mine.txt"), "mine");
    const { code, stderr } = await compare(file(), "--out", ".");
    expect(code).toBe(2);
    expect(stderr).toContain("contains no earlier run");
  });

  it("rejects a file without variants, and two scenarios with the same name, before anything runs", async () => {
    const alone = await compare(file(twoOfThree()));
    expect(alone).toMatchObject({ code: 2, stdout: "" });
    expect(alone.stderr).toContain("has no variants to compare");
    const twice = await compare(file(twoOfThree()), file(twoOfThree()));
    expect(twice).toMatchObject({ code: 2, stdout: "" });
    expect(twice.stderr).toContain('both named "small"');
    expect(existsSync(inFolder("results"))).toBe(false);
  });

  it("refuses scenarios without a service in common, before anything runs", async () => {
    const other = twoOfThree().replace("two-of-three:", "b-two:").replace("any:", "b-any:");
    const { code, stderr } = await compare(file(twoOfThree()), writeScenario(inFolder("b.yaml"), other));
    expect(code).toBe(2);
    expect(stderr).toContain("b.yaml: b-two, b-any");
    expect(existsSync(inFolder("results"))).toBe(false);
  });

  it("gives the same metrics for a variant as run --variant, which explain also accepts", async () => {
    const path = file();
    const { stdout } = await quorate(["explain", path, "--variant", "five"], inFolder());
    expect(stdout).toMatch(/count +5 +set by you/);
    await run(path, "--variant", "five", "-o", "five");
    await compare(path, "--out", "out");
    const metrics = (folder: string) => readFileSync(inFolder(folder, METRICS_TABLE.file));
    expect(metrics("five").equals(metrics("out/five"))).toBe(true);
    const wrong = await run(path, "--variant", "six");
    expect(wrong.code).toBe(2);
    expect(wrong.stderr).toContain('no variant "six"; its variants are five, same');
  });

  it("writes a folder for which replay lists the variants to choose from", async () => {
    await compare(file(), "--out", "out", "-n", "2");
    const { code, stderr } = await quorate(["replay", "out", "--worst", "any"], inFolder());
    expect(code).toBe(2);
    expect(stderr).toContain(
      "out contains a comparison; specify one of its variants: out/small, out/five, out/same",
    );
  });

  it("reports an error in a variant at its position in the file", async () => {
    const { code, stderr } = await compare(file(VARIANTS.replace("host.count: 5", "host.count: five")));
    expect(code).toBe(2);
    expect(stderr).toMatch(/small\.yaml:\d+:\d+ variants\.five\./);
  });

  it("forces the same failures in all variants, so that their common downtime cancels out", async () => {
    const { stdout } = await compare(file(), "--method", "forced", "--out", "out", "-n", "48", "--json");
    const { differences } = JSON.parse(stdout);
    const differenceOf = (variant: string) =>
      differences.find(
        (row: Record<string, unknown>) =>
          row.service === "two-of-three" &&
          row.metric === "downtime_per_year" &&
          row.variant === variant &&
          row.than === "small",
      );
    expect(differenceOf("same")).toMatchObject({ estimate: 0, variance_saved: 1 });
    // Two of three hosts are down for 9 h 55 min a year, three of five for 26 min.
    const { estimate, lower, upper } = differenceOf("five");
    expect(Math.abs(estimate / 3600 + 9.48)).toBeLessThan((2 * (upper - lower)) / 3600);
    expect((upper - lower) / 3600).toBeLessThan(1.5);
  });
});
