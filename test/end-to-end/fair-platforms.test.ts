/** A comparison of platforms counts no unknown cost as zero, and compares the same work. */
import { writeFileSync } from "node:fs";
import { beforeEach, expect, test } from "vitest";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate } from "./quorate.ts";

const inFolder = useTemporaryFolder();

/** Four hosts cost 24 kEUR a year, and 124 with their licenses. Seven cost 42, so the margin is 82. */
const SITE = `only: infrastructure
warmUp: 0s
clusters:
  prod:
    platform: vsphere
    recovery: ha
    networkGap: 1s
    cost: {licenses: 100 kEUR/y}
    hosts: {esx: {count: 4, cpu: 32, memory: 256GiB, cost: 6 kEUR/y}}
    instances: {web: 3, vcenter: 1}
services:
  shop: {needs: 1 of web, objective: 90%, downtime: 0.01 EUR/h}
`;
const PLAIN = "--method plain -n 200 -q -o out";

const withVariant = (changes) => `${SITE}variants:\n  moved: {translate: openstack${changes}}\n`;

beforeEach(() => {
  writeFileSync(inFolder("today.yaml"), withVariant(""));
  writeFileSync(inFolder("free.yaml"), withVariant(", clusters.prod.cost: 0 EUR/y"));
  writeFileSync(inFolder("dear.yaml"), withVariant(", clusters.prod.cost: {support: 90 kEUR/y}"));
});

async function screenOf(line) {
  const { stdout, stderr } = await quorate(line.split(" "), inFolder());
  return `${stdout}${stderr}`.replace(/\s+/g, " ");
}

const jsonOf = async (line) => JSON.parse((await quorate(`${line} --json`.split(" "), inFolder())).stdout);

test.each([
  ["sweep today.yaml --variant baseline,moved", "baseline"],
  ["sweep today.yaml --variant baseline,moved --select", "design 0"],
  ["compare today.yaml", "today"],
])("%s gives the price up to which the move pays", async (command, rival) => {
  const screen = await screenOf(`${command} ${PLAIN}`);
  expect(screen).toContain(
    `moved has no price for its licenses, and costs less than ${rival} if that price is under 82 kEUR a year. State it with clusters.prod.cost.`,
  );
  expect(screen).not.toMatch(/Build |Selected: |does not pay off/);
});

test("compare measures a missing price against the cheapest rival", async () => {
  const cheaper = "  cheaper: {translate: proxmox, clusters.prod.cost: 30 kEUR/y}\n";
  writeFileSync(inFolder("three.yaml"), withVariant("") + cheaper);
  // Four hosts and that price cost 54 kEUR, and seven hosts 42.
  expect(await screenOf(`compare three.yaml ${PLAIN}`)).toContain(
    "costs less than cheaper if that price is under 12 kEUR a year",
  );
});

test("a tie that is left to the costs names each missing price", async () => {
  writeFileSync(inFolder("tie.yaml"), SITE.replace(", downtime: 0.01 EUR/h", ""));
  const screen = await screenOf(`sweep tie.yaml --set translate=proxmox,nutanix ${PLAIN}`);
  for (const name of ["proxmox", "nutanix"]) expect(screen).toContain(`translate=${name} has no price`);
});

test("an empty cell does not show the price that its translation dropped", async () => {
  writeFileSync(inFolder("d.csv"), "translate,clusters.prod.cost\nproxmox,3 kEUR/y\nnutanix,\n");
  expect(await screenOf(`sweep today.yaml --designs d.csv ${PLAIN}`)).not.toContain("100 kEUR/y");
});

test("a selection does not call a translated design the baseline", async () => {
  const screen = await screenOf(`sweep today.yaml --set translate=proxmox,openstack --select ${PLAIN}`);
  expect(screen).toContain("design 0 has no price for its licenses");
});

test.each([
  ["free.yaml", "Build moved"],
  ["dear.yaml", "Build baseline"],
])("the price in %s ends the doubt", async (file, answer) => {
  const screen = await screenOf(`sweep ${file} --variant baseline,moved ${PLAIN}`);
  expect(screen).toContain(answer);
  expect(screen).not.toContain("no price");
});

test.each(["advise", "contingency --size 1"])("%s names the price that was dropped", async (command) => {
  const result = await jsonOf(`${command} today.yaml --variant moved -q -o out`);
  expect(JSON.stringify(result)).toContain('"translation-lacks-price"');
});

test("a run has what the translation dropped, added and assumed", async () => {
  const { stdout } = await quorate(`run today.yaml --variant moved ${PLAIN} --json`.split(" "), inFolder());
  for (const code of ["lacks-price", "prices-hosts", "drops-gap", "leaves-vms"])
    expect(stdout).toContain(`"translation-${code}"`);
  expect(stdout).toContain("Memory is not overcommitted");
});

test.each([
  ["", 42_000],
  [", clusters.prod.hosts.controllers.cost: 1 kEUR/y", 27_000],
])("added controllers cost as much as a host, unless their price is stated%s", async (changes, cost) => {
  writeFileSync(inFolder("today.yaml"), withVariant(changes));
  const { points } = await jsonOf(`sweep today.yaml --variant baseline,moved ${PLAIN}`);
  expect(points[1].cost_period).toBeCloseTo(cost);
});

test("a total leaves out the services that only some designs have, and lists them", async () => {
  const ui = "  ui: {needs: vcenter, downtime: 1000 kEUR/h}\n";
  writeFileSync(
    inFolder("ui.yaml"),
    `${SITE}${ui}variants:\n  moved: {translate: openstack, clusters.prod.cost: 82 kEUR/y}\n`,
  );
  const { points } = await jsonOf(`sweep ui.yaml --variant baseline,moved ${PLAIN}`);
  for (const { cost_in_all } of points) expect(cost_in_all).toBeCloseTo(124_000, -1);
  const screen = await screenOf(`compare ui.yaml ${PLAIN}2`);
  expect(screen).toMatch(/kEUR over 1 year design cost outage cost total .* ui 124 0 124 \(/);
  expect(screen).toMatch(
    /Only some designs have ui, so the total costs leave out those outages\. They cost most in ui, at [1-9]/,
  );
  expect(screen).toContain("That changes the needs of ui.");
});

test.each([
  "run today.yaml --set clusters.prod.platform=openshift",
  "sweep today.yaml --set clusters.prod.platform=vsphere,openshift",
  "sweep today.yaml --designs designs.csv",
  "run including.yaml",
])("the error of %s points to translate", async (command) => {
  writeFileSync(inFolder("designs.csv"), "clusters.prod.platform\nvsphere\nopenshift\n");
  writeFileSync(inFolder("including.yaml"), "include: today.yaml\nclusters: {prod: {platform: openshift}}\n");
  expect(await screenOf(command)).toContain('"translate: openshift"');
});

test("a reference is shown and compared with, but never recommended, also after resume", async () => {
  const text = withVariant(", clusters.prod.cost: 90 kEUR/y").replace("1 of web", "all of web");
  writeFileSync(inFolder("dear.yaml"), text);
  const first = await screenOf(`sweep dear.yaml --variant moved,baseline --reference baseline ${PLAIN}`);
  for (const screen of [first, await screenOf("resume out -n 210 -q")]) {
    expect(screen).toContain("Build moved, because");
    // The move costs 42 + 90 kEUR, and staying 124.
    expect(screen).toMatch(
      /Compared with the reference baseline, the total cost with moved is 8(\.0+)? kEUR.{0,20} higher/,
    );
    expect(screen).toContain("0 reference baseline");
  }
  const { conclusion, recommendation } = await jsonOf("resume out -q");
  expect([conclusion.design, recommendation.cases[0].best]).toEqual([1, 1]);
});

test.each([
  ["--variant baseline,moved --reference other", "expected one of: baseline, moved"],
  ["--set clusters.prod.spare=0,1 --reference today", "requires several scenarios"],
  ["--variant baseline,moved --reference baseline --select", "omit one of them"],
])("sweep %s is refused", async (options, remedy) => {
  expect(await screenOf(`sweep today.yaml ${options}`)).toContain(remedy);
});

test("a sample without outages gives no difference from the reference, and its result opens", async () => {
  const screen = await screenOf(`sweep dear.yaml --variant baseline,moved --reference baseline ${PLAIN}`);
  expect(screen).toContain("baseline is only a reference.");
  expect((await quorate(["report", "out"], inFolder())).code).toBe(0);
});
