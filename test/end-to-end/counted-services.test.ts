/** Tests that a service with `count` has the results of the services that it stands for. */
import { expect, test } from "vitest";
import { compare, parseScenario, sweep } from "../../dist/src/index.js";

const APP = "needs: server, objective: 99.95%, downtime: 1 kEUR/h";
const FORMS = [`app: {count: 2, ${APP}}`, `app-1: {${APP}}, app-2: {${APP}}`];
const OPTIONS = { method: "plain", replications: 200, workers: 1 };

const designs = (services) =>
  ["10h", "1h"].map((repair) =>
    parseScenario(
      `clusters: {site: {platform: plain, hosts: {server: {failures: {fault: {mtbf: 1y, repair: ${repair}}}}}}}
services: {${services}}`,
      `repair-${repair}.yaml`,
    ),
  );

test("a comparison has the same differences for counted and written-out services", async () => {
  const [counted, written] = await Promise.all(FORMS.map((form) => compare(designs(form), OPTIONS)));
  expect(counted.differences).toEqual(written.differences);
  expect(counted.differences[0].lower).toBeLessThan(-9 * 3600);
  expect(counted.differences[0].upper).toBeGreaterThan(-9 * 3600);
});

test("a sweep has the same rows for counted and written-out services", async () => {
  const [counted, written] = await Promise.all(FORMS.map((form) => sweep(designs(form), OPTIONS)));
  expect(counted.points).toHaveLength(4);
  expect(counted.points).toEqual(written.points);
});
