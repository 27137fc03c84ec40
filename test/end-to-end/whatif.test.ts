/** Runs `quorate whatif` on the tutorial's exports. `npm run docs:update whatif` regenerates its guide. */

import { readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { beforeEach, expect, test } from "vitest";
import { expectGeneratedAtRelease } from "../support/generated-files.ts";
import { spawnSync } from "../support/processes.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { useExports } from "../validation/kubernetes/exports.ts";
import { quorate, REPOSITORY } from "./quorate.ts";

const inFolder = useTemporaryFolder();
const filesOf = useExports("live-exports.json.gz");
const run = (command) => quorate(command.split(" "), inFolder());
/** If a number follows `console`, the block quotes only that many lines. */
const BLOCK = /(```console ?(\d*)\n\$ quorate (whatif .*)\n)[\s\S]*?```\n/g;

function firstLines(output, count) {
  if (count === "") return output;
  return [...output.split("\n").slice(0, Number(count)), "[...]\n"].join("\n");
}

beforeEach(async () => {
  await run("init --sample tutorial");
});

const PAGES = ["README.md", "docs/guides/whatif.md"];

test.each(PAGES)("the answers in %s fit 80 columns, and write nothing", { tags: ["docs"] }, async (name) => {
  const path = `${REPOSITORY}/${name}`;
  if (name === "README.md") symlinkSync(`${REPOSITORY}/examples`, inFolder("examples"));
  const [page, before] = [readFileSync(path, "utf8"), readdirSync(inFolder())];
  const outputs = [];
  for (const [, , , command] of page.matchAll(BLOCK)) outputs.push((await run(command)).stdout);
  expect(outputs.flatMap((output) => output.split("\n")).filter(({ length }) => length > 80)).toEqual([]);
  expectGeneratedAtRelease(
    path,
    page.replace(BLOCK, (_, head, count) => `${head}${firstLines(outputs.shift(), count)}\`\`\`\n`),
  );
  expect(readdirSync(inFolder())).toEqual(before);
});

test.each([
  [". --drain esx-04 --json", 0, /"verdict": ?"safe"/],
  [". --drain esx-04 --fail rack-2", 99, /several share a host[^:]*This holds if HA\s+breaks/],
  [". --fail esx-01 --markdown", 99, /# Goes down\n\n- erp-1 is down/],
  ["nodes.json --drain worker-1", 99, /Verdict: unknown/],
  [". --quiet", 0, /rack-2 +rack +safe +unsafe/],
  [". --fail esx-01", 99, /make the verdict safe:\s+--tolerate \d+/],
  [". --fail esx-01 --tolerate 10m", 0, /Accepted:\s+- erp-1 is down/],
  [". --reboot node/worker-1 --ignore nothing", 0, /No namespace, workload or VM matches "nothing"/],
  [". --roll worker-* --quiet", 99, /- Step 2 \(worker-2\) is unknown/],
  [". --roll cp-* --parallel 2 --json", 99, /"largest_parallel": ?1/],
  [". --roll cp-* --drain cp-1", 2, /cannot be used with/],
  [". --parallel 2", 2, /applies only to a roll/],
  [". --reboot cp-1,cp-2", 2, /repeat the flag/],
  [". --drain wroker-1", 2, /did you mean "worker-1"/],
])("whatif %s exits with %i", async (words, expected, pattern) => {
  const { code, stdout, stderr } = await run(`whatif ${words}`);
  expect(stdout + stderr).toMatch(pattern);
  expect(code).toBe(expected);
});

test.each([
  ["singleton-controller", 0, "drain reboot uncordon"],
  ["claim-being-deleted", 99, ""],
])("the guide's loop on the cluster %s exits with %i, after these actions: %s", (name, code, actions) => {
  const [, loop] = /```bash\n([\s\S]*?)```/.exec(readFileSync(`${REPOSITORY}/docs/guides/whatif.md`, "utf8"));
  const standIns = `
    kubectl() {
      case "$1 $2" in
        "get nodes") echo node/worker-1 ;;
        get*) cat "$EXPORT" ;;
        *) echo "$1" >&3 ;;
      esac
    }
    quorate() { "$NODE" "$MAIN" "$@"; }
    reboot-and-wait() { echo reboot >&3; }
  `;
  const [EXPORT] = filesOf(name);
  const env = { ...process.env, EXPORT, NODE: process.execPath, MAIN: `${REPOSITORY}/dist/src/cli/main.js` };
  const stdio = ["ignore", "pipe", "pipe", "pipe"];
  const { status, output } = spawnSync("bash", ["-c", standIns + loop], { env, stdio, encoding: "utf8" });
  expect([status, output[3].trim().replaceAll("\n", " ")]).toEqual([code, actions]);
});

test("empty standard input is an error, and never safe", () => {
  const words = [`${REPOSITORY}/dist/src/cli/main.js`, "whatif", "-", "--drain", "worker-1"];
  const { status, stderr } = spawnSync(process.execPath, words, { input: "", encoding: "utf8" });
  expect([status, stderr]).toEqual([2, expect.stringContaining("is empty")]);
});

test("contingency finds a named VM on its real host", async () => {
  await run("import .");
  writeFileSync(inFolder("erp.yaml"), "include: estate.yaml\nservices: {erp: {needs: erp-1}}\n");
  const { stdout } = await run("contingency erp.yaml --size 1 --of hosts");
  expect(
    stdout
      .split("\n\nerp\n")[1]
      .split("\n\n")[0]
      .match(/esx-\d+/g),
  ).toEqual(["esx-01"]);
});
