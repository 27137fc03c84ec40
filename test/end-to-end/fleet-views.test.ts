/** A sweep and a contingency analysis show a set of services as one row. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();

const fleet = (count) => `
domains:
  shop: {kind: site, count: ${count}, failures: {outage: {mtbf: 0.5y, repair: 5h}}}
clusters:
  edge: {per: shop, platform: plain, hosts: {host: {count: 1, failures: none, start: 0s}}}
services:
  store: {per: shop, needs: host, downtime: 1 kEUR/h}
`;

async function printed(command, count, ...options) {
  writeScenario(inFolder("fleet.yaml"), fleet(count));
  const args = [command, inFolder("fleet.yaml"), "-o", inFolder(`${command}-${count}`), ...options];
  return (await quorate(args, inFolder("."))).stdout;
}

const SWEEP = ["--set", "domains.shop.failures.outage.repair=5h,10h", "--method", "plain", "-n", "100"];

test("a sweep gives the mean of a set, and not its unluckiest member", async () => {
  const text = await printed("sweep", 20, ...SWEEP);
  // Two outages a year of 5 h each make 10 h. The mean of 2,000 years has a standard error of 0.16 h.
  const [, hours] = /^store-1 \(mean of 20\) +([\d.]+) h/m.exec(text);
  expect(Math.abs(Number(hours) - 10)).toBeLessThan(0.5);
  expect(text.split("Next: ")[0]).not.toMatch(/store-([2-9]|\d\d)/);
  // Each store needs only the host of its own site.
  expect(text).not.toContain("requires all");
});

test("a sweep of over 200 designs gives that mean too, also in its report", async () => {
  const repairs = Array.from({ length: 201 }, (_, i) => `${300 + i}m`).join();
  const options = [
    "--set",
    `domains.shop.failures.outage.repair=${repairs}`,
    "--method",
    "plain",
    "-n",
    "10",
  ];
  expect(await printed("sweep", 6, ...options)).toContain("store-1 (mean of 6)");
  expect(readFileSync(inFolder("sweep-6", "report.html"), "utf8")).toContain("(mean of 6)");
});

test("the output of contingency does not grow with the number of sites", async () => {
  const [few, many] = [await printed("contingency", 6), await printed("contingency", 20)];
  expect(many).toContain("shop-1 is down (worst of 20 like losses)");
  expect(many).toMatch(/^store-1 \(worst of 20\) +N-1 +40 +2 +0 +38$/m);
  expect(many.split("\n")).toHaveLength(few.split("\n").length);
});
