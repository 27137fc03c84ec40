/**
 * Writes VERSION/recorded.json from a built checkout of that release: `node record.mjs CHECKOUT`.
 * The record of a release never changes afterwards. A new release gets a folder of its own.
 */
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { fieldsOf, keepNonFinite } from "./fields.mjs";

const checkout = resolve(process.argv[2]);
const api = await import(pathToFileURL(join(checkout, "dist/src/index.js")));
const fixtures = fileURLToPath(new URL(api.version(), import.meta.url));
const cwd = mkdtempSync(join(tmpdir(), "quorate-record-"));
cpSync(fixtures, cwd, { recursive: true });

function quorate(...words) {
  return spawnSync(process.execPath, [join(checkout, "dist/src/cli/main.js"), ...words], {
    cwd,
    encoding: "utf8",
  });
}

/** As the help lists them: `-n, --replications <number>`. */
function flagsOf(command) {
  const [, options] = quorate(command, "--help").stdout.split("\nOptions:\n");
  return options.split("\n\n")[0].match(/(?<=^ {2})(-\w, )?--[\w-]+( <[^>]+>)?/gm);
}

function call(line) {
  const { status, stdout } = quorate(...line.split(" "));
  const json = JSON.parse(stdout);
  return { code: status, folder: json.folder, fields: fieldsOf(json) };
}

const commands = quorate("--help")
  .stdout.split(/[Cc]ommands:\n/)[1]
  .split("\n  help ")[0]
  .match(/(?<=^ {2})(?!help)[\w-]+/gm);
const calls = readFileSync(join(fixtures, "calls.txt"), "utf8").trim().split("\n");
const declared = readFileSync(join(checkout, "dist/src/index.d.ts"), "utf8");
const scripted = api.loadScenario(join(fixtures, "scripted.yaml"));
const comparison = await api.compare(scripted, { replications: 4, workers: 1 });
const recorded = {
  flags: Object.fromEntries(commands.map((command) => [command, flagsOf(command)])),
  calls: Object.fromEntries(calls.map((line) => [line, call(line)])),
  exports: declared
    .replace(/\/\*.*?\*\//gs, "")
    .match(/\w+(?=,|\s*\} from)/g)
    .sort(),
  comparison:
    api.version() === "0.1.0"
      ? { runs: [comparison.runs[0]], differences: comparison.differences }
      : fieldsOf(JSON.parse(JSON.stringify(comparison))),
};
writeFileSync(join(fixtures, "recorded.json"), `${JSON.stringify(recorded, keepNonFinite, 2)}\n`);
rmSync(cwd, { recursive: true });
