/** Tests what quorate reads, writes and sends to the terminal when its input files are untrusted. */

import {
  linkSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { execFileSync, spawnSync } from "../support/processes.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { PROGRAM, quorate, twoOfThree } from "./quorate.ts";

const inFolder = useTemporaryFolder();

const OUTAGES =
  "host,down,up\nhost-01,2024-01-01T00:00Z,2024-01-01T02:00Z\nhost-02,2027-01-01T00:00Z,2027-01-01T02:00Z\n";

/**
 * Creates a scenario folder as if received from someone else, and returns its path. Next to it is a valid
 * outage record that the scenario must not be able to read.
 */
function createReceivedFolder(): string {
  const folder = inFolder("received");
  mkdirSync(join(folder, "logs"), { recursive: true });
  writeFileSync(inFolder("private.csv"), OUTAGES);
  writeFileSync(join(folder, "logs/own.csv"), OUTAGES);
  writeFileSync(join(folder, "site.yaml"), twoOfThree());
  return folder;
}

function validateWithScriptFile(file: string, folder: string) {
  writeFileSync(join(folder, "site.yaml"), `${twoOfThree()}script: {file: ${JSON.stringify(file)}}\n`);
  return quorate(["validate", "site.yaml"], folder);
}

function createSparseFile(file: string, bytes: number): void {
  writeFileSync(file, "");
  truncateSync(file, bytes);
}

function inShell(line: string, cwd: string) {
  const script = `quorate() { "${process.execPath}" "${PROGRAM}" "$@"; }; ${line}`;
  return spawnSync("bash", ["-c", script], { cwd, encoding: "utf8" });
}

describe("a file that a scenario names", () => {
  test("is read within the scenario's folder, even through links that stay in that folder", async () => {
    const folder = createReceivedFolder();
    symlinkSync("logs/own.csv", join(folder, "..latest.csv"));
    for (const name of ["logs/own.csv", "..latest.csv", join(folder, "logs/../logs/own.csv")])
      expect((await validateWithScriptFile(name, folder)).stderr).toBe("");
    symlinkSync(folder, inFolder("link"));
    expect((await quorate(["validate", "link/site.yaml"], inFolder())).stderr).toContain("outside");
    await validateWithScriptFile("logs/own.csv", folder);
    expect((await quorate(["validate", "link/site.yaml"], inFolder())).code).toBe(0);
  });

  test("is not read outside the scenario's folder, and the error does not reveal whether it exists", async () => {
    const folder = createReceivedFolder();
    symlinkSync("../private.csv", join(folder, "link.csv"));
    symlinkSync("..", join(folder, "up"));
    const names = [
      "../private.csv",
      "../none.csv",
      inFolder("private.csv"),
      "link.csv",
      "up/private.csv",
      "/dev/zero",
    ];
    for (const name of names) {
      const { code, stderr } = await validateWithScriptFile(name, folder);
      expect([code, stderr]).toEqual([
        2,
        expect.stringMatching(/^site.yaml:10:16 .* outside the scenario's folder/),
      ]);
    }
  });

  test("is not quoted in error messages", async () => {
    const folder = createReceivedFolder();
    for (const text of [
      "KEY=hunter2\nA=hunter2\n",
      '{"key": "hunter2',
      '{"hunter2": 1}',
      "host,down,up\nhunter2,hunter2,hunter2\n",
    ]) {
      writeFileSync(join(folder, ".env"), text);
      const { code, stderr } = await validateWithScriptFile(".env", folder);
      expect([code, stderr]).toEqual([2, expect.not.stringContaining("hunter2")]);
    }
  });

  test("must be a regular file of limited size", async () => {
    const folder = createReceivedFolder();
    execFileSync("mkfifo", [join(folder, "pipe")]);
    createSparseFile(join(folder, "huge"), 100_000_001);
    const why = {
      pipe: "a pipe, not a file",
      logs: "a folder, not a file",
      huge: "the maximum is 100 MB",
      "a\0b": "a single line",
    };
    for (const [name, words] of Object.entries(why))
      expect((await validateWithScriptFile(name, folder)).stderr).toContain(words);
  });
});

describe("a file on the command line", () => {
  const COMMANDS = [
    "validate",
    "explain",
    "run",
    "compare",
    "replay -k 0",
    "contingency",
    "convert",
    "play",
    "fit",
  ];

  test.each(COMMANDS)("is rejected by %s if it is a device, too large or missing", async (command) => {
    createSparseFile(inFolder("huge"), 2 ** 32);
    for (const [file, words] of [
      ["/dev/zero", "a device, not a file"],
      ["huge", "too large"],
      ["huge/x", "no such file"],
    ]) {
      const { code, stderr } = await quorate([...command.split(" "), file], inFolder());
      expect([code, stderr]).toEqual([2, expect.stringContaining(words)]);
    }
  });

  test.each([...COMMANDS, "import"])("is not quoted by %s if it has the wrong format", async (command) => {
    for (const text of [
      "KEY=hunter2\nA=hunter2\n",
      '{"key": "hunter2", "a": [',
      "a:hunter2\nb: hunter2: c\n",
    ]) {
      writeFileSync(inFolder("secrets"), text);
      const { code, stderr } = await quorate([...command.split(" "), "secrets"], inFolder());
      expect([code, stderr]).toEqual([2, expect.not.stringContaining("hunter2")]);
    }
  });

  test("can be a pipe, even a slow one, but not an endless pipe or one without a writer", () => {
    const lines = [
      "(sleep 1; cat site.yaml) | quorate validate /dev/stdin <(cat site.yaml) <(yes) pipe",
      "echo exit $?",
    ];
    const { stdout, stderr } = inShell(`mkfifo pipe; ${lines.join(";")}`, createReceivedFolder());
    expect(stdout.match(/^\/dev\/.*valid/gm)).toHaveLength(2);
    expect(stdout).toContain("exit 2");
    expect(stderr).toMatch(/too large; the maximum is 8 MB\npipe:1:1 the file is empty/);
  });
});

describe("an output file", () => {
  const INIT = ["init", "--platform", "kind", "--force"];

  test("is never written through a link", async () => {
    const folder = createReceivedFolder();
    symlinkSync("../private.csv", join(folder, "kind.yaml"));
    symlinkSync("../new", join(folder, "page.html"));
    symlinkSync("..", join(folder, "results"));
    for (const args of [INIT, ["play", "site.yaml", "-o", "page.html"], ["play", "site.yaml"]]) {
      const { code, stderr } = await quorate(args, folder, { BROWSER: "true" });
      expect([code, stderr]).toEqual([2, expect.stringContaining("is a symbolic link")]);
    }
    linkSync(inFolder("private.csv"), join(folder, "hard.yaml"));
    expect((await quorate([...INIT, "hard.yaml"], folder)).code).toBe(0);
    expect(readFileSync(inFolder("private.csv"), "utf8")).toBe(OUTAGES);
    expect(readdirSync(inFolder()).sort()).toEqual(["private.csv", "received"]);
  });

  test("is left unchanged if the write fails for lack of space, and keeps its permissions when it is replaced", async () => {
    writeFileSync(inFolder("kind.yaml"), "mine", { mode: 0o600 });
    const { status } = inShell(`trap "" XFSZ; ulimit -f 0; quorate ${INIT.join(" ")}`, inFolder());
    expect([status, readFileSync(inFolder("kind.yaml"), "utf8")]).toEqual([2, "mine"]);
    expect(readdirSync(inFolder())).toEqual(["kind.yaml"]);
    await quorate(INIT, inFolder());
    expect(statSync(inFolder("kind.yaml")).mode & 0o777).toBe(0o600);
  });
});

describe("the terminal", () => {
  /**
   * Control codes that clear the screen, set the title, change the color, overwrite the line and reverse the
   * text direction.
   */
  const CODES = "\u001b[2J\u001b]0;x\u0007\u001b[35m\r\u001b[2K\u009b\u202e";
  const CONTROL_CHARACTERS = /[^\P{Cc}\n]|[\u202a-\u202e\u2066-\u2069]/u;

  test("receives control codes from files only in escaped form, but still receives quorate's colors", async () => {
    writeFileSync(inFolder(`${CODES}.yaml`), twoOfThree().replace("any:", "a\u202eny:"));
    const args = ["run", `${CODES}.yaml`, "-n", "2", "--method", "plain", "--no-report", "-o", CODES];
    const { stdout } = await quorate(args, inFolder(), { FORCE_COLOR: "1", NO_COLOR: "" });
    expect(stdout).toContain("a\\u202eny");
    expect(stdout).toContain("\\u001b[35m\\u000d\\u001b[2K");
    expect(stdout).toContain("\u001b[1m");
    // biome-ignore lint/suspicious/noControlCharactersInRegex: our colours
    expect(stdout.replaceAll(/\u001b\[(1|2|22|3[1239])m/g, "")).not.toMatch(CONTROL_CHARACTERS);
  });

  test("receives JSON whose control codes are escaped without changing its value", async () => {
    writeFileSync(inFolder(`${CODES}.yaml`), twoOfThree());
    const { stdout } = await quorate(["validate", "--json", `${CODES}.yaml`], inFolder());
    expect(stdout).not.toMatch(CONTROL_CHARACTERS);
    expect(JSON.parse(stdout).scenarios[0].name).toBe(CODES);
  });

  test("receives no control codes in error messages, whose caret stays aligned", async () => {
    writeFileSync(inFolder("s.yaml"), twoOfThree().replace("any: {needs: 1 of host}", "a\u202eny: 1\u202e2"));
    const [, line, caret] = (await quorate(["validate", "s.yaml"], inFolder())).stderr.split("\n");
    expect(line.slice(caret.indexOf("^"))).toBe("1\\u202e2");
    expect((await quorate([`--${CODES}`], inFolder())).stderr).not.toMatch(CONTROL_CHARACTERS);
  });

  test("receives line endings unchanged", async () => {
    const text = twoOfThree().replaceAll("\n", "\r\n");
    writeFileSync(inFolder("s.yaml"), text);
    expect((await quorate(["convert", "s.yaml"], inFolder())).stdout).toBe(text);
  });
});
