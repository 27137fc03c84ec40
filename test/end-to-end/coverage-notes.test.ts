/** Tests what summaries say about the limits of their figures. */

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();
async function output(command, text) {
  writeScenario(inFolder("site.yaml"), text);
  return (
    await quorate([...command.split(" "), "site.yaml", "-q", "--no-report"], inFolder())
  ).stdout.replaceAll(/\s+/g, " ");
}

/** The pair is down for 0.0041 s a year. */
const pair = (
  objective,
) => `clusters: {c: {platform: plain, hosts: {h: {count: 2, failures: {f: {mtbf: 10y, repair: 1h}}}}}}
services: {api: {needs: 1 of h, objective: ${objective}}}`;

test.each([
  ["run", "99.9%", false],
  ["run", "99.9999999%", true],
  ["run --full", "99.9%", true],
  ["run --precision 10%", "99.9%", true],
])("%s with an SLO of %s keeps the digits below a second: %s", async (command, objective, hasDigits) => {
  const text = await output(command, pair(objective));
  expect([/99\.99999998/, /0\.004\d* s/, /< 1 s/].map((form) => form.test(text))).toEqual([
    hasDigits,
    hasDigits,
    !hasDigits,
  ]);
  expect(text).toContain("omits faults in its own software, failed changes, and site and uplink outages.");
});

const SWEEP = "sweep --set clusters.c.hosts.h.failures.f.repair=1h,2h";

test.each([
  ["run", "99.9%", false],
  ["run", "99.9999999%", true],
  ["run --precision 10%", "99.9%", true],
  [SWEEP, "99.9%", false],
  [SWEEP, "99.9999999%", true],
])(
  "the report of %s with an SLO of %s keeps the digits below a second: %s",
  async (command, objective, hasDigits) => {
    const text = await output(`${command} --out out`, pair(objective));
    await quorate(["report", "out"], inFolder());
    const page = readFileSync(inFolder("out", "report.html"), "utf8").replaceAll(/\s/g, " ");
    for (const shown of [text, page]) {
      expect(/0\.004\d* s/.test(shown)).toBe(hasDigits);
      expect(/(<|&lt;) 1 s/.test(shown)).toBe(!hasDigits);
    }
    expect(/99\.99999998|>9\.[89]\d</.test(page)).toBe(hasDigits);
  },
);

test("a cause counts as modeled only if it reaches the service", async () => {
  const site = `domains: {site: {}, uplink: {}, rack: {in: site}}
clusters: {c: {platform: plain, hosts: {h: {in: rack}}}}
services: {api: {needs: h, failures: software-default}}`;
  expect(await output("run -n 5 --method plain", site)).toContain("omits failed changes and uplink outages.");
});

test.each([
  ["[feed, rack]", "The order holds across the plausible range"],
  ["feed", "Assumed values could reverse the order of other and site for api"],
])("compare judges a rack against %s", async (needs, sentence) => {
  const site = `domains: {feed: {}, rack: {}}
clusters: {c: {platform: plain, hosts: {h: 1}}}
services: {api: {needs: ${needs}}}
variants: {other: {services.api.needs: rack}}`;
  expect(await output("compare", site)).toContain(sentence);
});
