import { cpSync, existsSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { writeReport } from "../../../src/report/write.ts";
import { completeFolder } from "../../../src/storage/folder/checksums.ts";
import { readCheckpointBlocks, writeCheckpoint } from "../../../src/storage/folder/checkpoint-file.ts";
import { provedTest } from "../../support/cases.ts";
import { useTemporaryFolder } from "../../support/temporary-folder.ts";
import { quorate, twoOfThree, writeScenario } from "../quorate.ts";
import { COMMANDS, resultIn, SITE } from "./folders.ts";

const inFolder = useTemporaryFolder();
const typed = (...args: string[]) =>
  quorate([...args, ...(["report", "replay"].includes(args[0]) ? [] : ["-q"])], inFolder());
const partsIn = (folder: string) =>
  readdirSync(inFolder(folder, "unfinished"))
    .filter((name) => name.endsWith(".part"))
    .map((name) => inFolder(folder, "unfinished", name));

/** Of a textbook model, quickly. */
function plain(...args: string[]) {
  writeScenario(
    inFolder("small.yaml"),
    `${twoOfThree("99%")}variants: {five: {clusters.site.hosts.host.count: 5}}`,
  );
  return typed(args[0], "small.yaml", "--method", "plain", "--no-report", ...args.slice(1));
}

function flipBit(path: string, place = 0.5): void {
  const bytes = readFileSync(path);
  bytes[Math.floor(place * bytes.length)] ^= 1;
  writeFileSync(path, bytes);
}

async function expectPartsToBeTheWhole([command, ...options]: string[], method: string): Promise<void> {
  writeScenario(inFolder("site.yaml"), SITE);
  const run = (...more: string[]) =>
    typed(command, "site.yaml", "--method", method, ...options, "--no-report", ...more);
  const resume = (...more: string[]) => typed("resume", "joined", "--no-report", ...more);
  await run("-n", "11", "-o", "whole");
  for (const part of ["3/3", "1/3", "1/3"]) {
    const { code, stdout } = await run("-n", "7", "-o", "joined", "--part", part);
    expect([code, stdout]).toEqual([
      0,
      `Shard ${part[0]} of 3 is complete. After the last shard, run: quorate resume joined\n`,
    ]);
  }
  expect((await typed("report", "joined")).stderr).toContain("joined contains an unfinished run");
  rmSync(inFolder("site.yaml"));
  expect((await resume()).code).toBe(0);
  expect(existsSync(inFolder("joined", "unfinished"))).toBe(false);
  await resume("-n", "11");
  expect(resultIn(inFolder("joined"))).toEqual(resultIn(inFolder("whole")));
  expect((await resume("-n", "10")).stderr).toContain("has 11 replications; request at least that many");
}

describe.each(Object.entries(COMMANDS))(
  "%s: parts, one missing and one twice, joined and made larger",
  (_, words) => {
    test("are the run of one machine", () => expectPartsToBeTheWhole(words, "plain"));
    provedTest("with branches too", () => expectPartsToBeTheWhole(words, "forced"));
  },
);

test("what is there is not simulated again, be it a part or a finished run", async () => {
  await plain("run", "-n", "10", "-o", "out", "--part", "1/2");
  // Replication 0 is given a number of events that no simulation has.
  for (const path of partsIn("out")) {
    const stretches = readCheckpointBlocks(path).map((stretch) => ({ ...stretch, batches: stretch.read() }));
    if (stretches[0].from === 0) stretches[0].batches[1].columns[2][0] = 1e9;
    rmSync(path);
    writeCheckpoint(inFolder("out", "unfinished"), path.split(/[/-]/).at(-2) ?? "", stretches);
  }
  for (const more of [[], ["-n", "20"]]) {
    const { stdout } = await typed("resume", "out", "--json", "--no-report", ...more);
    expect(JSON.parse(stdout).timing.events).toBeGreaterThan(1e9);
  }
});

test("of two failing things with one name the tables do not tell which it was, and it is simulated again", async () => {
  const fails = "{failures: {outage: {mtbf: 100d, repair: 1h}}}";
  writeScenario(
    inFolder("twins.yaml"),
    `domains: {rack: ${fails}}\nclusters: {c: {platform: plain, hosts: {h: {in: rack}}}}\nservices: {rack: {needs: h, ${fails.slice(1).replace("outage", "bug")}}`,
  );
  for (const [n, out] of [
    ["5", "grown"],
    ["9", "whole"],
  ])
    await typed("run", "twins.yaml", "--method", "plain", "-n", n, "-o", out);
  expect((await typed("resume", "grown", "-n", "9")).code).toBe(0);
  expect(resultIn(inFolder("grown"))).toEqual(resultIn(inFolder("whole")));
});

provedTest("--precision ends where a new run does, and never with less than there is", async () => {
  await plain("run", "--precision", "60%", "-o", "whole");
  await plain("run", "-n", "20", "-o", "grown");
  await typed("resume", "grown", "--precision", "60%", "--no-report");
  expect(resultIn(inFolder("grown"))).toEqual(resultIn(inFolder("whole")));
  const replications = async (...more: string[]) =>
    JSON.parse((await typed("resume", "grown", "--json", "--no-report", ...more)).stdout).replications
      .finished;
  const more = JSON.parse(readFileSync(inFolder("whole", "run.json"), "utf8")).replications.finished + 5;
  expect(await replications("-n", `${more}`)).toBe(more);
  expect(await replications("--precision", "90%")).toBe(more);
});

provedTest(
  "branches, ranges, a variant, another horizon and further tables go on as they were asked for",
  async () => {
    writeScenario(inFolder("site.yaml"), SITE.replace("mtbf: 2y", "mtbf: {unknown: 1y..3y}"));
    const asked = [
      "run",
      "site.yaml",
      "--variant",
      "five",
      "--horizon",
      "30d",
      "--tables",
      "migrations",
      "--seed",
      "7",
    ];
    await typed(...asked, "--confidence", "90%", "-n", "12", "-o", "whole");
    await typed(...asked, "--confidence", "90%", "-n", "5", "-o", "grown");
    await typed("resume", "grown", "-n", "12");
    expect(resultIn(inFolder("grown"))).toEqual(resultIn(inFolder("whole")));
  },
);

test("a page of one result is not put beside the next", async () => {
  await plain("run", "-n", "4", "-o", "out");
  const page = writeReport(inFolder("out"));
  // Its tables stay, so that reading them goes well.
  completeFolder(inFolder("out"), {
    ...JSON.parse(readFileSync(inFolder("out", "run.json"), "utf8")),
    seed: "2",
  });
  await expect(page).rejects.toThrow(/were replaced while they were being read/);
  expect(existsSync(inFolder("out", "report.html"))).toBe(false);
});

test("parts of one run are never joined to another, nor dropped for it", async () => {
  await plain("run", "-n", "4", "-o", "out", "--part", "1/2");
  for (const other of [["run", "--seed", "2"], ["run", "--seed", "2", "--part", "2/2"], ["compare"]]) {
    const { code, stderr } = await plain(...other, "-n", "4", "-o", "out");
    expect([code, stderr]).toEqual([
      2,
      expect.stringContaining("contains an unfinished run with a different scenario"),
    ]);
  }
  expect(partsIn("out")).not.toEqual([]);
});

test.each([
  [["run", "--part", "1/2", "-n", "4"], "--part requires --out"],
  [["run", "--part", "1/2", "-o", "out"], "--part requires --replications"],
  [["run", "--part", "0/2"], "K/N with K from 1 to N"],
  [["run", "--part", "3/2"], "K/N with K from 1 to N"],
  [["compare", "--part", "1/2", "--precision", "5%"], "cannot be used with"],
])("%j: %s", async (args, message) => {
  expect(await plain(...args)).toMatchObject({ code: 2, stderr: expect.stringContaining(message) });
  expect(existsSync(inFolder("out"))).toBe(false);
});

describe("what is damaged is named, and not believed", () => {
  const expectDamaged = async (args: string[], file: string) => {
    const { code, stderr } = await typed(...args);
    expect([code, stderr]).toEqual([2, expect.stringContaining(`${file} is damaged`)]);
  };

  test.each([
    ["replications.arrow", ["report", "export", "resume"]],
    ["outages.arrow", ["report", "export", "resume"]],
    ["metrics.arrow", ["report", "export"]],
    ["run.json", ["report", "export", "resume", "replay"]],
    ["request.json", ["resume"]],
  ])("a bit of %s", async (file, commands) => {
    await plain("run", "-n", "4", "-o", "out");
    flipBit(inFolder("out", file));
    for (const command of commands)
      await expectDamaged(
        [command, "out", ...({ export: ["-f", "csv"], replay: ["-k", "0"] }[command] ?? [])],
        file,
      );
  });

  test.each([0, 0.002, 0.5, 0.999])(
    "a bit of a part, at %s of it; without the part it goes on",
    async (place) => {
      await plain("run", "-n", "8", "-o", "out", "--part", "1/2");
      const [part] = partsIn("out");
      flipBit(part, place);
      await expectDamaged(["resume", "out"], ".part");
      rmSync(part);
      expect((await typed("resume", "out", "--no-report")).code).toBe(0);
    },
  );

  test("a bit of what parts are of", async () => {
    await plain("run", "-n", "8", "-o", "out", "--part", "1/2");
    const path = inFolder("out", "unfinished", "request.json");
    writeFileSync(path, readFileSync(path, "utf8").replace("mttr: 20h", "mttr: 30h"));
    await expectDamaged(["resume", "out"], "request.json");
  });

  test("a table or a variant of another run; a count that is not that of the tables", async () => {
    await plain("compare", "-n", "4", "-o", "out");
    await plain("compare", "-n", "5", "-o", "other");
    cpSync(inFolder("other", "five"), inFolder("out", "five"), { recursive: true });
    await expectDamaged(["report", "out"], "five/SHA256SUMS");
    cpSync(inFolder("other", "small", "replications.arrow"), inFolder("out", "small", "replications.arrow"));
    await expectDamaged(["report", "out/small"], "replications.arrow");
    completeFolder(
      inFolder("out", "small"),
      JSON.parse(readFileSync(inFolder("out", "small", "run.json"), "utf8")),
    );
    await expectDamaged(["report", "out/small"], "replications.arrow");
    await expectDamaged(["export", "out/small", "-f", "csv"], "replications.arrow");
  });

  test("a link is neither read nor written through", async () => {
    await plain("run", "-n", "4", "-o", "out");
    writeFileSync(inFolder("secret"), "secret");
    for (const name of ["report.html", "report.html.tmp"])
      symlinkSync(inFolder("secret"), inFolder("out", name));
    expect((await typed("report", "out")).code).toBe(0);
    expect(readFileSync(inFolder("secret"), "utf8")).toBe("secret");
    symlinkSync(inFolder(), inFolder("out", "csv"));
    expect((await typed("export", "out", "-f", "csv")).stderr).toContain(
      "csv must be a folder, but is a symbolic link",
    );
    rmSync(inFolder("out", "outages.arrow"));
    symlinkSync("/dev/zero", inFolder("out", "outages.arrow"));
    await expectDamaged(["report", "out"], "outages.arrow");
  });
});
