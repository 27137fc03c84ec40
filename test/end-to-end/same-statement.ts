/** Helpers that check that the terminal, the report and the playground say the same, and that downloads run. */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseHTML } from "linkedom";
import { expect } from "vitest";
import { PlaygroundSimulator } from "../../src/playground/simulator.ts";
import { compile, loadScenario } from "../../src/scenario/index.ts";
import { quorate, REPOSITORY } from "./quorate.ts";

export const FOLDER = join(REPOSITORY, "scenarios");
export const BUNDLED = readdirSync(FOLDER).filter((name) => name.endsWith(".yaml"));

const plain = (text: string): string => text.replaceAll(/\s+/g, " ").trim();
/** Like `quorate play`, this gives the page the file's name without its folder. */
const playgroundOf = (name: string) =>
  new PlaygroundSimulator({ ...loadScenario(join(FOLDER, name)).asWritten, fileName: name });
const rowsOf = (table) =>
  [...table.querySelectorAll("tbody tr")].map((row) =>
    [...row.children].map((cell) => plain(cell.textContent)),
  );

export async function expectSameStatement(name: string, inFolder) {
  const simulator = playgroundOf(name);
  const [{ stdout }, glance] = await Promise.all([
    quorate(["run", join(FOLDER, name), "--out", "run", "--workers", "1"], inFolder()),
    simulator.refineEstimate(
      "1",
      1,
      async (task) => simulator.run(task),
      () => {},
    ),
  ]);
  const terminal = plain(stdout);
  const { document } = parseHTML(readFileSync(inFolder("run", "report.html"), "utf8"));
  const overview = document.querySelector("[aria-labelledby=answer]");
  const tables = [...overview.querySelectorAll("table")];
  expect(terminal).toContain(`${glance.replications.toLocaleString("en")} replication`);
  expect(terminal).toContain(plain(glance.headline));

  for (const [heading, ...cells] of rowsOf(tables[0])) {
    const {
      name: service,
      downtime,
      verdict,
    } = glance.services.find((each) => each.name === heading.split(" ")[0]);
    expect(cells).toContain(plain(`${downtime.estimate} ${downtime.interval}`));
    if (verdict) expect(cells.join("|")).toContain(plain(`${verdict.estimate} ${verdict.interval}`));
    const line = stdout.split("\n").find((each) => /^(\S+)( \(.*?\))? {2}/.exec(each)?.[1] === service);
    if (heading === rowsOf(tables[0])[0][0]) expect(line).toBeDefined();
    // The terminal drops the target and the downtime's interval if they do not fit.
    if (line && verdict) expect(plain(line)).toContain(verdict.estimate.replace(/^.*: /, ""));
    if (line && verdict?.interval.startsWith("may")) expect(terminal).toContain(verdict.interval);
    if (line && !terminal.includes("availability (")) expect(plain(line)).toContain(plain(downtime.estimate));
  }

  const sentences = (blocks) =>
    blocks.flatMap(
      (block) =>
        block.lines?.map(({ text }) => text) ?? sentences([block.blocks ?? []].flat(9).filter(Boolean)),
    );
  const report = plain(document.querySelector("main").textContent);
  const count = document.getElementById("warnings")?.textContent.match(/\d+/)[0];
  if (count !== undefined) expect(Number(count)).toBe(glance.warnings);
  for (const sentence of sentences(glance.details.slice(0, 1)))
    expect(report).toContain(plain(sentence.replaceAll("`", "")));

  const causes = tables.find((table) => table.querySelector("caption").textContent.startsWith("Root causes"));
  const chart = document.querySelector("[aria-labelledby=downtime] figure desc")?.textContent;
  for (const [cause, service] of causes ? rowsOf(causes) : [])
    expect(chart).toContain(`${service}, ${cause}:`);
}

/** Saves what the page downloads, without or with an injected failure, and returns the scenario's path. */
export function download(name: string, isInjected: boolean, inFolder): string {
  const simulator = playgroundOf(name);
  const [{ name: part }] = compile(loadScenario(join(FOLDER, name))).hosts;
  const faults = isInjected ? [{ verb: "fail", part, at: 1001, lasts: 60_000 } as const] : [];
  const { scenario, logs } = simulator.exportYaml(faults);
  for (const log of logs) writeFileSync(inFolder(log.name), log.text);
  writeFileSync(inFolder("played.yaml"), scenario);
  return inFolder("played.yaml");
}

export async function expectDownloadsToRun(name: string, inFolder) {
  for (const isInjected of [false, true]) {
    const options = ["--method", "plain", "-n", "1", "-w", "1", "--no-report", "--out", `${isInjected}`];
    const { code, stdout } = await quorate(
      ["run", download(name, isInjected, inFolder), ...options],
      inFolder(),
    );
    expect([code, plain(stdout)]).toEqual([0, expect.stringContaining("1 replication")]);
  }
}
