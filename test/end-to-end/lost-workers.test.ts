import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { finished, quorate, start, twoOfThree, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();
const RUN = "run site.yaml --method plain --replications 300 --workers 1 --quiet --out".split(" ");

/** Runs the scenario with `code` preloaded in each worker thread. */
function runWith(code: string, options = "") {
  writeScenario(inFolder("site.yaml"), twoOfThree().replace("2y", "30d"));
  writeFileSync(inFolder("fault.cjs"), `if (!require("node:worker_threads").isMainThread) { ${code} }`);
  return finished(start([...RUN, "run"], inFolder(), { NODE_OPTIONS: `--require ./fault.cjs ${options}` }));
}

/** Returns code that runs `fault` in place of sending the last replication. */
const atTheEnd = (fault: string) => `const post = MessagePort.prototype.postMessage;
  MessagePort.prototype.postMessage = function (message, ...rest) {
    if (message?.result?.value?.to === 300) { ${fault} }
    return post.call(this, message, ...rest);
  };`;

test.each([
  [
    "runs out of memory",
    "for (const all = []; ; ) all.push(Array(1e4).fill(1));",
    /ran out of memory; raise/,
  ],
  ["exits", "process.exit(7);", /thread failed \(.*7\); check/],
  ["reports an error without a task", "return post.call(this, { taskId: -1 });", /thread failed/],
])("a run whose worker %s says so, and can be resumed", async (_, fault, message) => {
  const { code, stderr } = await runWith(atTheEnd(fault), "--max-old-space-size=200");
  expect(stderr).toMatch(message);
  expect(stderr).toMatch(/quorate resume\.\n$/);
  expect(code).toBe(1);
  await quorate(["resume", "run"], inFolder());
  await quorate([...RUN, "whole"], inFolder());
  expect(readFileSync(inFolder("run/outages.arrow"))).toEqual(readFileSync(inFolder("whole/outages.arrow")));
});

test("a worker that cannot start ends the run with one message", async () => {
  expect(await runWith('throw new Error("no stack");')).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/^quorate: a worker thread failed \(no stack\); [^\n]*\n$/m),
  });
});
