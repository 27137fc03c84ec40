/** The first screen leads with what matters, and its sentences agree with its figures. */
import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate } from "./quorate.ts";

const inFolder = useTemporaryFolder();

/** Each service is down for about 12 h a year, unless it states its own failures. */
async function screenOf(command, services, more = "", replications = 40) {
  const lines = Object.entries(services).map(
    ([name, keys]) => `  ${name}: {needs: h, failures: {fault: {mtbf: 30d, repair: 1h}}, ${keys}}`,
  );
  const text = `clusters: {c: {platform: plain, hosts: {h: {failures: none}}}}\nservices:\n${lines.join("\n")}\n${more}`;
  writeFileSync(inFolder("site.yaml"), text);
  const [name, ...options] = command.split(" ");
  const args = [
    name,
    "site.yaml",
    ...options,
    "--method",
    "plain",
    "-n",
    `${replications}`,
    "-q",
    "-o",
    "out",
  ];
  return (await quorate(args, inFolder())).stdout;
}

const rowsOf = (screen) => [...screen.split("\n\n")[1].matchAll(/^([a-z]+) +9/gm)].map(([, name]) => name);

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

const unwrapped = (screen) => screen.replace(/\s+/g, " ");

test("a negligible service does not displace one without an SLO", async () => {
  const more = "  tiny: {needs: h, objective: 90%, failures: {fault: {mtbf: 1d, repair: 1ms}}}";
  expect(rowsOf(await screenOf("run", { plain: "" }, more))[0]).toBe("plain");
});

test("a comparison ranks cost before a met SLO, and gives a tenth of the cost a row", async () => {
  const missed = Object.fromEntries(["a", "b", "c", "d", "e"].map((name) => [name, "objective: 99.99%"]));
  const services = { ...missed, met: "objective: 90%", dear: "downtime: 1 kEUR/h" };
  const screen = await screenOf("compare", services, "variants: {same: {title: Same}}");
  const names = [...screen.matchAll(/^service (\w+)/gm)].map(([, name]) => name);
  expect(names.slice(4)).toEqual(["dear"]);
});

test("a comparison claims no order that only a service outside its heading has", async () => {
  const text = `
clusters: {c: {platform: plain, hosts: {h: 1, g: {failures: {f: {mtbf: 30d, repair: 1h}}}, k: 1}}}
services: {shop: {needs: h, objective: 99%}, lab: {needs: [g, k]}}
variants: {other: {clusters.c.hosts.g.failures.f.mtbf: 3d}}`;
  writeFileSync(inFolder("site.yaml"), text);
  const { stdout } = await quorate(["compare", "site.yaml", "-n", "40", "-q", "-o", "out"], inFolder());
  expect(stdout).toMatch(/^Build .*, which are equivalent/);
  expect(stdout).toMatch(/^service lab\n.*\n.*other.*\+/m);
  expect(stdout).not.toContain("order holds");
});

test("a verdict that would wrap leaves its target to the heading", async () => {
  const name = "the-variant-with-a-long-name";
  const more = `variants: {${name}: {services.shop.failures.fault.mtbf: 20d}}`;
  const screen = await screenOf("compare", { shop: "objective: 99.9999%" }, more);
  expect(screen).toMatch(/^service shop \(SLO 99.9999 %\)\n.* not met\n/m);
});

test("a sweep lists a missed SLO before cost", async () => {
  const services = { cheap: "downtime: 1 EUR/h", dear: "downtime: 1 kEUR/h", missed: "objective: 99.99%" };
  const screen = await screenOf("sweep --set clusters.c.hosts.h.count=1,2 --full", services);
  expect([...new Set(screen.match(/^(cheap|dear|missed)\b/gm))]).toEqual(["missed", "dear", "cheap"]);
  expect(screen).toMatch(/^Next: .* --worst missed$/m);
});

test("the cells of a root cause multiply out, and the opening sentence has the total cost", async () => {
  const text = `
clusters: {c: {platform: plain, hosts: {h: {failures: {crash: {mtbf: 2y, repair: 3h}}}}}}
services: {shop: {needs: h, downtime: 10 kEUR/h}, books: {needs: h, downtime: 4 kEUR/h}}`;
  writeFileSync(inFolder("site.yaml"), text);
  const screen = unwrapped((await quorate(["run", "site.yaml", "-q", "-o", "out"], inFolder())).stdout);
  expect(screen).toContain("No SLO is set, and outages cost 21.0 kEUR a year.");
  // One crash costs 42 kEUR, and one year in 11 has two or more.
  expect(screen).toContain("A bad year costs 42 kEUR (p90)");
  expect(screen).toMatch(/crash shop 2 y 3 h 90 min 15 kEUR 21 kEUR/);
  expect(screen).not.toContain('"+"');
});

test("undecided SLOs share one warning, which longer ones never hide", async () => {
  const services = Object.fromEntries(["a", "b", "c", "d", "e"].map((name) => [name, "objective: 99%"]));
  const screen = await screenOf("run", services, "domains: {rack: 2, ups: {}, feed: {}}", 3);
  const warnings = unwrapped(screen).split("! ").slice(1);
  expect(warnings.length).toBeLessThanOrEqual(3);
  expect(warnings.filter((each) => each.includes("undecided"))).toEqual([warnings[0]]);
  expect(warnings[0]).toMatch(/The same holds for (\w, ){2}\w and \w\./);
});

test("the terminal and the report count the same warnings, and show the same floor", async () => {
  const text = `
domains: {room: 2, ups: {}, feed: {}, router: {}}
clusters: {c: {platform: plain, hosts: {h: {count: 2, in: room-1}, g: {failures: {f: {mtbf: 1y, repair: 10s}}}}}}
services: {shop: {needs: 1 of h}, tiny: {needs: g, objective: 99.99%}}`;
  writeFileSync(inFolder("site.yaml"), text);
  const screen = unwrapped((await quorate(["run", "site.yaml", "-q", "-o", "out"], inFolder())).stdout);
  const page = unwrapped(readFileSync(inFolder("out/report.html"), "utf8"));
  const hidden = Number(/\((\d+) more warnings?:/.exec(screen)[1]);
  expect(page).toContain(`Warnings (${screen.split("! ").length - 1 + hidden})`);
  expect(screen).toContain("< 32 s");
  expect(page).toContain("&lt; 32 s");
});
