/** The first screen leads with what matters, and its sentences agree with its figures. */
import { writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate } from "./quorate.ts";

const inFolder = useTemporaryFolder();

/** Each service is down for about 12 h a year, unless it states its own failures. */
async function screenOf(command, services, more = "") {
  const lines = Object.entries(services).map(
    ([name, keys]) => `  ${name}: {needs: h, failures: {fault: {mtbf: 30d, repair: 1h}}, ${keys}}`,
  );
  const text = `clusters: {c: {platform: plain, hosts: {h: {failures: none}}}}\nservices:\n${lines.join("\n")}\n${more}`;
  writeFileSync(inFolder("site.yaml"), text);
  const [name, ...options] = command.split(" ");
  const args = [name, "site.yaml", ...options, "--method", "plain", "-n", "40", "-q", "-o", "out"];
  return (await quorate(args, inFolder())).stdout;
}

const rowsOf = (screen) => [...screen.split("\n\n")[0].matchAll(/^([a-z]+) +9/gm)].map(([, name]) => name);

test.each([
  ["their cost", { cheap: "downtime: 1 EUR/h", dear: "downtime: 1 kEUR/h" }, ["dear", "cheap"]],
  ["their use of the error budget", { easy: "objective: 90%", tight: "objective: 99%" }, ["tight", "easy"]],
  ["cost before a met SLO", { met: "objective: 90%", dear: "downtime: 1 kEUR/h" }, ["dear", "met"]],
  [
    "a missed SLO before cost",
    { dear: "downtime: 1 kEUR/h", missed: "objective: 99.99%" },
    ["missed", "dear"],
  ],
])("services are ranked by %s", async (_, services, order) => {
  expect(rowsOf(await screenOf("run", services))).toEqual(order);
});

test("a service that causes a tenth of the cost has a row beside four missed SLOs", async () => {
  const missed = Object.fromEntries(["a", "b", "c", "d"].map((name) => [name, "objective: 99.99%"]));
  const rows = rowsOf(
    await screenOf("run", { ...missed, cheap: "downtime: 1 EUR/h", dear: "downtime: 1 kEUR/h" }),
  );
  expect(rows.slice(4)).toEqual(["dear"]);
});

test("the title names the variant", async () => {
  const more = "title: Shop\nvariants: {brief: {horizon: 100d}}";
  expect(await screenOf("run --variant brief", { shop: "" }, more)).toMatch(/^Shop.*brief/);
});

test("a sweep does not say that a design without an SLO misses one", async () => {
  const more = "variants: {free: {services.shop.objective: null}}";
  const screen = await screenOf("sweep --variant baseline,free", { shop: "objective: 99.99%" }, more);
  expect(screen).toContain("No design with an SLO meets");
});
