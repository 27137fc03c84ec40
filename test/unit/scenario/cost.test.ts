import { describe, expect, test } from "vitest";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { parseMoney } from "../../../src/scenario/schema/money.ts";

const YEAR = 8760 * 3600;

const costOf = (text: string) => compile(parseScenario(text, "s.yaml")).cost;

describe("parseMoney", () => {
  test.each([
    ["50 kUSD", { currency: "USD", amount: 50_000 }],
    ["2.5MEUR", { currency: "EUR", amount: 2_500_000 }],
    ["7 MYR", { currency: "MYR", amount: 7 }],
    ["180 kUSD/y", { currency: "USD", amount: 180_000, per: YEAR }],
    ["1 CHF / month", { currency: "CHF", amount: 1, per: YEAR / 12 }],
    ["10 USD/h", { currency: "USD", amount: 10, per: 3600 }],
  ])("parses %s", (text, money) => {
    expect(parseMoney(text, "any")).toEqual(money);
  });

  test.each([
    ["180000", "180000 has no currency; did you mean 180000 USD/y, or 180000 USD for a one-time cost?"],
    ["180 KUSD/y", '"KUSD" is not a currency; did you mean "kUSD"?'],
    ["10.000 EUR/h", "thousands separators are not allowed; write 10000 EUR/h"],
    ["180 usd", '"usd" is not a currency; did you mean "USD"?'],
    ["180 dollars", "three capital letters"],
    ["$180", "is not an amount of money; write a number, a currency and optionally a period: 180 kUSD/y"],
    ["-5 USD", "is not an amount of money"],
    ["5 USD/m", "did you mean /month or /min?"],
    ["5 USD/yr", "did you mean /y?"],
    ["5 USD/fortnight", "expected one of: /min, /h, /d, /w, /month, /y"],
    [`${"9".repeat(400)} USD`, "is too large"],
  ])("rejects %s", (text, message) => {
    expect(() => parseMoney(text, "any")).toThrow(message);
  });

  test("requires a period for the cost of downtime", () => {
    expect(() => parseMoney("10 kUSD", "per time")).toThrow("10 kUSD has no period; write a number");
    expect(parseMoney("10 kUSD/h", "per time")).toEqual({ currency: "USD", amount: 10_000, per: 3600 });
  });
});

describe("the costs of a scenario", () => {
  test("add up one-time, recurring and per-component amounts over the horizon, and treat a range from 0 as optional", () => {
    const cost = costOf(`horizon: 2y
people: {engineers: {count: 3, cost: 10 kUSD/y}}
domains: {switch: {count: 2, cost: 1 kUSD/month}}
clusters:
  site:
    platform: plain
    cost: {move: 50 kUSD, licences: 0..2 USD/h}
    hosts: {machine: {count: 4, cost: 25 kUSD/5y}}
services:
  api: {needs: site}
  web: {needs: site, downtime: 36 USD/h}
`);
    expect(cost).toEqual({
      currency: "USD",
      period: 2 * YEAR,
      items: [
        { name: "engineers", total: 60_000, optional: false },
        { name: "switch", total: 48_000, optional: false },
        { name: "move", total: 50_000, optional: false },
        { name: "licences", total: 2 * 8760 * 2, optional: true },
        { name: "site/machine", total: 40_000, optional: false },
      ],
      downtime: [{ service: 1, perSecond: 0.01 }],
    });
  });

  test("apply to each of several identical services, but not to another service with the same name prefix", () => {
    const services =
      "services: {shop: {count: 2, needs: site, downtime: 1 USD/h}, shop-window: {needs: site}}";
    const cost = costOf(`clusters: {site: {platform: plain, hosts: {machine: {}}}}\n${services}`);
    expect(cost?.downtime.map(({ service }) => service)).toEqual([0, 1]);
  });

  const site = (cost: string, downtime = "") => `clusters:
  site: {platform: plain, ${cost}, hosts: {machine: {count: 1}}}
services:
  api: {needs: site${downtime}}
`;

  test('count every component, including those created with "per" or listed by name', () => {
    const cost = costOf(`
domains: {rack: {count: 3}, switch: {count: 2, per: rack, cost: 1 USD}}
clusters:
  site:
    platform: plain
    hosts: {a: {count: 2, per: rack, cost: 1 USD}, b: {in: {rack-1: [b7, b8], rack-2: 3}, cost: 1 USD}}
`);
    expect(cost?.items.map(({ name, total }) => [name, total])).toEqual([
      ["switch", 6],
      ["site/a", 6],
      ["site/b", 5],
    ]);
  });

  test("are optional", () => {
    expect(costOf(site("evc: false"))).toBeUndefined();
  });

  test.each([
    [site("cost: 1000"), /^s\.yaml:2:\d+ clusters\.site\.cost: .*1000 USD\/y/],
    [site("cost: {a: 1 USD, b: 1 EUR}"), /one currency, but this is in EUR and the first is in USD/],
    [site("cost: 1 USD", ", downtime: 1 EUR/h"), /one currency, but this is in EUR and the first is in USD/],
    [site("cost: 1 USD", ", downtime: 5"), /5 has no currency; did you mean 5 USD\/h\?/],
  ])("are rejected in %s with the message %s", (text, message) => {
    expect(() => costOf(text)).toThrow(message);
  });
});
