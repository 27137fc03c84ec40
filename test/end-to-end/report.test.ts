import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseHTML } from "linkedom";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { writeManifestAndChecksums } from "../../src/storage/folder/checksums.ts";
import { quorate, twoOfThree, writeScenario } from "./quorate.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-report-"));
const inFolder = (...parts: string[]) => join(folder, ...parts);

beforeAll(async () => {
  writeScenario(inFolder("small.yaml"));
  const { code } = await quorate(
    ["run", "small.yaml", "-n", "10", "--seed", "7 7", "-o", "run", "-q"],
    folder,
  );
  expect([0, 99]).toContain(code);
});
afterAll(() => rmSync(folder, { recursive: true }));

describe("quorate report", () => {
  test("writes the page into the run's folder and prints its path", async () => {
    rmSync(inFolder("run", "report.html"), { force: true });
    const { code, stdout, stderr } = await quorate(["report", "run"], folder);
    expect(stderr).toBe("");
    expect(code).toBe(0);
    expect(stdout).toMatch(/^run\/report\.html: \d+ kB\n$/);
    const { document } = parseHTML(readFileSync(inFolder("run", "report.html"), "utf8"));
    expect(document.querySelector("h1")?.textContent).toBe("Two of three");
    expect(document.querySelectorAll("section").length).toBeGreaterThan(8);
  });

  test("writes the same page for a copy of the folder, whatever the output path", async () => {
    cpSync(inFolder("run"), inFolder("copy"), { recursive: true });
    await quorate(["report", inFolder("copy"), "-o", inFolder("b.html")], tmpdir());
    expect(readFileSync(inFolder("b.html"), "utf8")).toBe(
      readFileSync(inFolder("run", "report.html"), "utf8"),
    );
  });

  test("shows a command that reproduces the same tables", async () => {
    const { document } = parseHTML(readFileSync(inFolder("run", "report.html"), "utf8"));
    const command = document.querySelector("#reproduce-content pre")?.textContent ?? "";
    expect(command).toMatch(/^quorate run scenario\.yaml /);
    const args = [...command.matchAll(/'([^']*)'|(\S+)/g)].map(([, quoted, plain]) => quoted ?? plain);
    await quorate([...args.slice(1), "-q"], inFolder("run"));
    const tables = readdirSync(inFolder("run")).filter((name) => name.endsWith(".arrow"));
    expect(tables.length).toBeGreaterThan(8);
    for (const table of tables) {
      expect(readFileSync(inFolder("again", table)).equals(readFileSync(inFolder("run", table))), table).toBe(
        true,
      );
    }
  });

  test("shows the conclusion of a comparison, followed by a full report for each variant", async () => {
    const text = `${twoOfThree()}variants:\n  four:\n    clusters.site.hosts.host.count: 4\n`;
    writeScenario(inFolder("small.yaml"), text);
    await quorate(["compare", "small.yaml", "-n", "30", "--method", "plain", "-o", "compared", "-q"], folder);
    const { code, stderr } = await quorate(["report", "compared"], folder);
    expect(stderr).toBe("");
    expect(code).toBe(0);
    const { document } = parseHTML(readFileSync(inFolder("compared", "report.html"), "utf8"));
    expect(document.querySelector("#answer")?.textContent).toBe(
      "Build four, because it has the lowest downtime of two-of-three, and meets every SLO",
    );
    expect([...document.querySelectorAll("h2[id$=-title]")].map((name) => name.textContent)).toEqual([
      "Full report: small",
      "Full report: four",
    ]);
  });

  beforeAll(() => {
    mkdirSync(inFolder("empty"));
    for (const name of ["broken", "newer"]) cpSync(inFolder("run"), inFolder(name), { recursive: true });
    for (const name of ["broken", "newer"]) rmSync(inFolder(name, "report.html"), { force: true });
    writeFileSync(inFolder("broken", "outages.arrow"), "ARROW1 and nothing else");
    const json = readFileSync(inFolder("run", "run.json"), "utf8");
    cpSync(inFolder("run"), inFolder("forged"), { recursive: true });
    const worst = JSON.parse(readFileSync(inFolder("run", "worst.json"), "utf8"));
    worst.events.push({ time: 1, event: "instance lost", part: "vm-1", detail: "unheard of" });
    writeFileSync(inFolder("forged", "worst.json"), JSON.stringify(worst));
    writeManifestAndChecksums(inFolder("forged"), JSON.parse(json));
    writeManifestAndChecksums(inFolder("newer"), { ...JSON.parse(json), version: 3 });
  });

  test.each([
    [["report"], "missing required argument"],
    [["report", "nowhere"], "nowhere is not a folder; specify the results folder of a run"],
    [["report", "small.yaml"], "small.yaml is not a folder"],
    [["report", "empty"], "contains no run"],
    [["report", "broken"], "outages.arrow is damaged: "],
    [["report", "forged"], "detail is invalid"],
    [["report", "newer"], "install a newer version"],
    [["report", "run", "--out", "no/such/x.html"], "no/such/x.html: the parent folder does not exist"],
    [["report", "run", "--out", "."], "this is a folder"],
  ])("exits with 2 for %j, with the message: %s", async (args, message) => {
    const { code, stdout, stderr } = await quorate(args, folder);
    expect(stderr).toContain(message);
    expect(stderr).not.toContain("    at ");
    expect(stdout).toBe("");
    expect(code).toBe(2);
    expect(existsSync(inFolder("broken", "report.html"))).toBe(false);
  });
});

test("a long replication is replayed only for a report", async () => {
  writeFileSync(
    inFolder("long.yaml"),
    `horizon: 2y
clusters: {c: {platform: plain, hosts: {h: {count: 40, failures: {crash: {mtbf: 1h, mttr: 1s}}}}}}
services: {s: {needs: 39 of h}}`,
  );
  const args = ["run", "long.yaml", "-n", "1", "--method", "plain", "-q"];
  await quorate([...args, "-o", "long", "--no-report"], folder);
  expect(readdirSync(inFolder("long"))).toContain("run.json");
  expect(readdirSync(inFolder("long"))).not.toContain("worst.json");
  await quorate([...args, "-o", "long-report"], folder);
  expect(readdirSync(inFolder("long-report"))).toContain("worst.json");
});
