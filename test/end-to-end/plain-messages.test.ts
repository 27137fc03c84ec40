/** Tests that messages about ordinary mistakes name their cause. */
import { writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate } from "./quorate.ts";

const inFolder = useTemporaryFolder();

const site = (memory = "8GB", host = "64GB") => `clusters:
  lab:
    platform: plain
    hosts: {box: {count: 2, memory: ${host}}}
    instances: {vm: {memory: ${memory}}}
services: {app: {needs: vm}}
`;

async function refusalOf(words, files) {
  for (const [name, text] of Object.entries(files)) writeFileSync(inFolder(name), text);
  const { code, stderr } = await quorate(words.split(" "), inFolder());
  expect(code, stderr).toBe(2);
  return stderr.replace(/\s+/g, " ");
}

test.each([
  ["after a colon", "platform: ", "platform:\u00a0", "s.yaml:3:14"],
  ["in the indentation", "    hosts", "  \u00a0\u00a0hosts", "s.yaml:4:3"],
])("a no-break space %s is named", async (_, clean, pasted, position) => {
  const message = await refusalOf("validate s.yaml", { "s.yaml": site().replace(clean, pasted) });
  expect(message).toContain(position);
  expect(message).toContain("this is a no-break space (U+00A0)");
});

test.each(["GB", "GiB"])("a capacity is given in %s if the file uses them", async (unit) => {
  const message = await refusalOf("validate s.yaml", { "s.yaml": site(`96${unit}`, `64${unit}`) });
  expect(message).toContain(`96${unit} exceeds the capacity of the largest host (64${unit})`);
});

test("a total under a table of designs is no design", async () => {
  const table = "label,clusters.lab.hosts.box.count\nsmall,2\nlarge,4\nTotal,6\n";
  const message = await refusalOf("sweep s.yaml --designs d.csv", { "s.yaml": site(), "d.csv": table });
  expect(message).toContain("d.csv:4:1 this row looks like a summary of the table");
});

test("fit refuses a generic column, and names both options", async () => {
  const log = "host,duration\nesx-01,2h\nesx-02,45m\nesx-03,3h\n";
  const message = await refusalOf("fit log.csv", { "log.csv": log });
  expect(message).toContain('outages with --duration "duration", or as lifetimes with --column "duration"');
  for (const option of ["--duration", "--column"])
    expect((await quorate(["fit", "log.csv", option, "duration"], inFolder())).code).toBe(0);
});
