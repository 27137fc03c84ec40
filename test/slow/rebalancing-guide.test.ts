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
    tradeOff: `${paragraphs[table]}\n[...]`,
  };
}

const summaryIn = (folder) => JSON.parse(readFileSync(inFolder(folder, "run.json"), "utf8"));

const decisionIn = (folder) => summaryIn(folder).recommendation.cases[0];

test("the commands of docs/guides/rebalancing.md work as written", { tags: ["docs"] }, async () => {
  await outputOf(PAGE.match(/^ {4}quorate (.*)$/m)[1].split(" "));
  const [drs, watcher, descheduler, patching] = consoleBlocksIn(PAGE);

  const ofDrs = await partsOf(drs);
  expect(decisionIn("drs")).toMatchObject({ best: 1, tied: [] });
  let page = withOutput(PAGE, drs, `${ofDrs.finding}\n\n${ofDrs.downtimes}\n\n${ofDrs.tradeOff}`);

  for (const [block, folder, best] of [
    [watcher, "watcher", 2],
    [descheduler, "descheduler", 1],
  ]) {
    const { finding, tradeOff } = await partsOf(block);
    expect(decisionIn(folder)).toMatchObject({ best, tied: [] });
    page = withOutput(page, block, `${finding}\n[...]\n${tradeOff}`);
  }

  const ofPatching = await partsOf(patching);
  expect(ofPatching.finding).toContain("Design 0 cannot keep the interval of patching");
  expect(ofPatching.finding).toMatch(/^The choice is a trade: build patching.every=14d/);
  expect(summaryIn("patching").trade_offs[0].designs).toEqual([1, 2, 3]);
  page = withOutput(page, patching, `${ofPatching.finding}\n[...]\n${ofPatching.tradeOff}`);

  expectGeneratedAtRelease(PATH, page);
});
