import { expect, test } from "vitest";
import { ProgressPrinter } from "../../../../src/cli/running/progress.ts";
import { sanitizeForTerminal } from "../../../../src/report/terminal/trusted-codes.ts";
import type { Progress } from "../../../../src/runner/pool/progress.ts";

class Output {
  readonly isTTY: boolean;
  readonly columns: number;
  text = "";

  constructor(isTTY: boolean, columns = 60) {
    this.isTTY = isTTY;
    this.columns = columns;
  }

  write(text: string): void {
    this.text += sanitizeForTerminal(text);
  }
}

const availability = {
  estimate: 0.9998712,
  lower: 0.9998501,
  upper: 0.9998899,
  confidence: 0.95,
  observations: 9,
  method: "",
};

/** Reports the progress of 1,000 replications, one every `intervalMs` milliseconds. */
function report(out: Output, intervalMs: number): void {
  let time = 0;
  const printer = new ProgressPrinter(out, () => time);
  for (let done = 1; done <= 1000; done++) {
    time = done * intervalMs;
    const current = () => ({ service: "api", availability });
    printer.update({ phase: "run", done, of: 1000, elapsed: time / 1000, current });
  }
  printer.clear();
}

test("gives no remaining time before the first unit of work is done", () => {
  const out = new Output(true, 110);
  let time = 0;
  const printer = new ProgressPrinter(out, () => time);
  for (; time <= 60_000; time += 20_000)
    printer.update({ phase: "run", done: 0, of: 6, elapsed: time / 1000 });
  expect(out.text).toContain("0 of 6 replications, 0/min");
  expect(out.text).not.toContain("left");
});

test.each(["pilot", "learn"] as const)("gives no remaining time in the phase %s", (phase) => {
  const out = new Output(true, 110);
  let time = 0;
  const printer = new ProgressPrinter(out, () => time);
  for (let done = 1; done <= 30; done++) {
    time = done * 1000;
    printer.update({ phase, done, of: 64, elapsed: done, overall: () => done / 100 });
  }
  expect(out.text).toMatch(/2 (of 64|replications to tune)/);
  expect(out.text).not.toContain("left");
});

test("prints the first forecast of a long command at once, also during the pilot", () => {
  const out = new Output(false);
  const printer = new ProgressPrinter(out, () => 0);
  for (const done of [1, 2]) printer.update({ phase: "learn", done, of: 7, elapsed: 1, secondsLeft: 300 });
  expect(out.text).toBe("1 replication to tune importance sampling, 1/s, roughly 5 min left\n");
});

test("prints a plain line after every tenth of the run when the output is not a terminal", () => {
  const out = new Output(false);
  report(out, 30);
  const lines = out.text.trimEnd().split("\n");
  expect(lines).toHaveLength(10);
  expect(lines[0]).toBe("100 of 1,000 replications, 33/s, 27 s left; api 99.987 % (99.985 … 99.989 %)");
  expect(out.text).not.toContain("\u001b");
});

test("prints a line every 10 s in a slow run, and nothing in a very short one", () => {
  const slow = new Output(false);
  report(slow, 1000);
  expect(slow.text.trimEnd().split("\n")).toHaveLength(100);
  const fast = new Output(false);
  report(fast, 1);
  expect(fast.text).toBe("");
});

test("redraws one line within the terminal's width, and clears it at the end", () => {
  const out = new Output(true);
  report(out, 30);
  expect(out.text).not.toContain("\n");
  const painted = out.text.split("\r\u001b[2K");
  expect(painted.length).toBeGreaterThan(100);
  expect(painted.at(-1)).toBe("");
  // biome-ignore lint/suspicious/noControlCharactersInRegex: colours are control characters
  const widths = painted.map((line) => line.replaceAll(/\u001b\[\d+m/g, "").length);
  expect(Math.max(...widths)).toBeLessThan(60);
});

test("prints the scenario's label before the progress line", () => {
  const out = new Output(false);
  let time = 0;
  const printer = new ProgressPrinter(out, () => time);
  time = 60_000;
  const progress = { phase: "run", done: 500, of: 1000, elapsed: 60, current: () => undefined } as const;
  printer.update(progress, "vsphere (1 of 3): ");
  expect(out.text).toBe("vsphere (1 of 3): 500 of 1,000 replications, 8/s, 1 min left\n");
});

test("drops the previous estimate when the label changes", () => {
  const out = new Output(true, 110);
  let time = 0;
  const printer = new ProgressPrinter(out, () => time);
  const progress = { phase: "run", done: 500, of: 1000, elapsed: 60 } as const;
  printer.update({ ...progress, current: () => ({ service: "api", availability }) }, "one: ");
  expect(out.text).toContain("; api 99.987");
  out.text = "";
  time = 200;
  printer.update({ ...progress, current: () => undefined }, "two: ");
  expect(out.text).toContain("two: 500 of 1,000");
  expect(out.text).not.toContain("api");
});

/** Returns the progress line, without colors, when 412 of 1,000 replications are done after 5 s. */
function progressLine(
  columns: number,
  label: string,
  service: string,
  phase: Progress["phase"] = "run",
): string {
  const out = new Output(true, columns);
  const printer = new ProgressPrinter(out, () => 5000);
  const current = () => ({ service, availability });
  printer.update({ phase, done: 412, of: 1000, elapsed: 5, current }, label);
  // biome-ignore lint/suspicious/noControlCharactersInRegex: colours are control characters
  return out.text.replaceAll(/\u001b\[\d*[mK]|\r/g, "");
}

const LABEL = "two-rooms (1 of 3): ";
const WORK = "412 of 1,000, 82/s, 7 s left";
const NUMBER = "99.987 % (99.985 … 99.989 %)";

test.each([
  [110, "", "api", `${"━".repeat(20)}  412 of 1,000 replications, 82/s, 7 s left; api ${NUMBER}`],
  [80, "", "api", `${"━".repeat(15)}  ${WORK}; api ${NUMBER}`],
  [80, "", "kubernetes-api", `${WORK}; kubernetes-api ${NUMBER}`],
  [110, LABEL, "api", `${"━".repeat(20)}  ${LABEL}${WORK}; api ${NUMBER}`],
  [80, LABEL, "kubernetes-api", `${WORK}; kubernetes-api ${NUMBER}`],
  [66, LABEL, "kubernetes-api", `${"━".repeat(5)}  ${WORK}; ${NUMBER}`],
  [56, LABEL, "kubernetes-api", `${"━".repeat(5)}  ${LABEL}${WORK}`],
  [46, LABEL, "kubernetes-api", `${"━".repeat(15)}  ${WORK}`],
  [29, LABEL, "kubernetes-api", WORK],
  [20, LABEL, "kubernetes-api", `${WORK.slice(0, 18)}…`],
])(
  "prints what fits in %i columns with label %j and service %s, giving priority to the rate and time left",
  (columns, label, service, text) => {
    expect(progressLine(columns, label, service)).toBe(text);
  },
);

test("abbreviates the pilot and contingency phases too", () => {
  expect(progressLine(50, "", "api", "pilot")).toBe(`${"━".repeat(20)}  412 of 1,000 (pilot), 82/s`);
  expect(progressLine(50, "", "api", "sets")).toBe(
    `${"━".repeat(6)}  412 of 1,000 combinations, 82/s, 7 s left`,
  );
});

test.each([
  [59, ""],
  [300, "12 designs: 360 replications will take about 5 min.\n"],
])("an expected duration of %d s prints %j", (expected, text) => {
  const out = new Output(false);
  new ProgressPrinter(out).update({ phase: "run", done: 0, of: 360, elapsed: 0, expected }, "12 designs: ");
  expect(out.text).toBe(text);
});
