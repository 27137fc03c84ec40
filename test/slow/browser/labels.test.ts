/** No label in a picture of the topology is clipped, or overlaps another. */
import { writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { quorate } from "../../end-to-end/quorate.ts";
import { useTemporaryFolder } from "../../support/temporary-folder.ts";
import { browserIsMissing, startBrowser, visit } from "./browsers.ts";

const inFolder = useTemporaryFolder();

const SITES = {
  "VMs that are all needed": `
clusters: {prod: {platform: vsphere, hosts: {esx: 8}, instances: {vm-x: 40, cp: 3, other: 30}}}
services: {apps: {needs: 40 of vm-x}, api: {quorum: {etcd: cp}}}`,
  "pods on nodes that are VMs": `
clusters:
  prod: {platform: vsphere, hosts: {esx: 3}, instances: {worker: 6}}
  k8s: {platform: kubernetes, hosts: {node: {instances: prod/worker}}, instances: {checkout: 24}}
services: {shop: {needs: 2 of checkout}}`,
};

const LABELS = `[...document.querySelectorAll(".picture .cell:not(.nest, :empty)")].map((cell) => {
  const range = document.createRange();
  range.selectNodeContents(cell);
  const [text, box, host] = [range, cell, cell.closest(".part")].map((each) => each.getBoundingClientRect().toJSON());
  return { name: cell.textContent, text, box, host };
})`;

const isInside = (inner, outer) => inner.left >= outer.left && inner.right <= outer.right;
const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

test.skipIf(browserIsMissing("chromium")).each(Object.keys(SITES))("with %s", async (site) => {
  writeFileSync(inFolder("site.yaml"), SITES[site]);
  const { stderr } = await quorate(
    ["run", "site.yaml", "--method", "plain", "-n", "2", "-q", "-o", "out"],
    inFolder(),
  );
  expect(stderr).toBe("");
  const browser = await startBrowser("chromium");
  try {
    for (const width of [360, 900, 1280]) {
      const address = pathToFileURL(inFolder("out/report.html")).href;
      const { page } = await visit(browser, address, { viewport: { width, height: 900 } });
      const labels = (await page.evaluate(LABELS)).filter(({ box }) => box.width > 0);
      expect(labels.length).toBeGreaterThan(20);
      const wrong = labels.filter(
        ({ text, box, host }, i) =>
          !isInside(text, box) ||
          !isInside(box, host) ||
          labels.slice(0, i).some((other) => overlap(box, other.box)),
      );
      expect(wrong.map(({ name }) => `${name} at ${width} px`)).toEqual([]);
    }
  } finally {
    await browser.close();
  }
});
