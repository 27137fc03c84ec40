/**
 * Follows docs/guides/rebalancing.md from an empty folder, and checks what it concludes. `npm run docs:update
 * rebalancing` rewrites the output in it.
 */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { quorate, REPOSITORY } from "../end-to-end/quorate.ts";
import { consoleBlocksIn, withOutput } from "../support/console-blocks.ts";
import { expectGeneratedAtRelease } from "../support/generated-files.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";

const inFolder = useTemporaryFolder();
const PATH = `${REPOSITORY}/docs/guides/rebalancing.md`;
const PAGE = readFileSync(PATH, "utf8");

async function outputOf(args) {
  const { code, stdout, stderr } = await quorate(args, inFolder());
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  return stdout;
}

/** Runs a sweep of the page, and returns its finding, its table of downtimes and its trade-off. */
async function partsOf(block) {
  const paragraphs = (await outputOf([...block.args, "--quiet"])).split("\n\n");
  const table = paragraphs.findIndex((text) => text.startsWith("What else differs"));
  expect(table).toBeGreaterThan(0);
  return {
    finding: paragraphs[0].slice(paragraphs[0].indexOf("\n") + 1),
    downtimes: paragraphs[1],
    tradeOff: `${paragraphs.slice(table, table + 2).join("\n\n")}\n[...]`,
  };
}

const summaryIn = (folder) => JSON.parse(readFileSync(inFolder(folder, "run.json"), "utf8"));

/** Returns the designs of a sweep that are lowest in a metric. */
function lowest(folder, metric) {
  const [{ figures }] = summaryIn(folder).trade_offs;
  return figures.find((figure) => figure.metric === metric).lowest.toSorted();
}

test("the commands of docs/guides/rebalancing.md work as written", { tags: ["docs"] }, async () => {
  await outputOf(PAGE.match(/^ {4}quorate (.*)$/m)[1].split(" "));
  const [drs, watcher, descheduler, patching] = consoleBlocksIn(PAGE);

  const ofDrs = await partsOf(drs);
  expect(lowest("drs", "unmet_cpu_share")).toEqual([1, 2, 3]);
  let page = withOutput(PAGE, drs, `${ofDrs.finding}\n\n${ofDrs.downtimes}\n\n${ofDrs.tradeOff}`);

  page = withOutput(page, watcher, `[...]\n${(await partsOf(watcher)).tradeOff}`);
  expect(lowest("watcher", "degraded_per_year")).not.toContain(0);

  page = withOutput(page, descheduler, `[...]\n${(await partsOf(descheduler)).tradeOff}`);
  expect(lowest("descheduler", "unmet_cpu_share")).toEqual([1]);

  const ofPatching = await partsOf(patching);
  expect(ofPatching.finding).toContain("Design 0 cannot keep the interval of patching");
  expect(summaryIn("patching").trade_offs[0].designs).toEqual([1, 2, 3]);
  page = withOutput(page, patching, `${ofPatching.finding}\n[...]\n${ofPatching.tradeOff}`);

  expectGeneratedAtRelease(PATH, page);
});
