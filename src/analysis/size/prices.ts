/** Reads a price sheet, and prices a design with it. */

import { PRODUCTION } from "../../catalog/production.ts";
import { scenarioText } from "../../scenario/input-files.ts";
import { parseRaw } from "../../scenario/load/load.ts";
import { scenarioError } from "../../scenario/load/problems.ts";
import { asMap, type KeyPath } from "../../scenario/paths.ts";
import { ConfigNode, ReadContext } from "../../scenario/schema/config-node.ts";
import { map, named } from "../../scenario/schema/maps.ts";
import { type Money, money } from "../../scenario/schema/money.ts";
import { count, flag, list, optional, required, type ValueOf, word } from "../../scenario/schema/type.ts";
import { grouped } from "../../text/format/grouped.ts";
import { suggestion } from "../../text/nearest.ts";
import { YEAR } from "../../text/units.ts";
import type { SizedDesign } from "./sizing.ts";

const yearly = money("per time");

const license = map({
  price: required(yearly, "price of one unit"),
  per: required(word("core", "socket", "host"), "licensed unit"),
  minimum: optional(count(0), "least number of units in an order"),
  minimumPerSocket: optional(count(0), "least number of cores that are licensed for each socket"),
  controllers: optional(flag, "whether hosts that run no VMs need licenses too"),
});

const sheet = map({
  host: required(yearly, "price of a host"),
  controller: optional(yearly, "price of a host that runs no VMs; by default that of a host"),
  sockets: optional(count(1, 64), "sockets of each host; by default 2"),
  licenses: required(named(list(license)), "licenses of each platform"),
});

export type PriceSheet = ValueOf<typeof sheet>;

/** Throws a ScenarioError if the sheet is invalid, or lacks one of `platforms`. */
export function readPrices(
  file: string,
  platforms: readonly string[],
  text = scenarioText(file),
): PriceSheet {
  const { file: source, data } = parseRaw(
    text,
    file,
    "a price sheet must be a YAML map with the keys host and licenses",
  );
  const context = new ReadContext();
  const prices = new ConfigNode(context, [], data, undefined, "platform default").read(sheet);
  if (context.diagnostics.length > 0) throw scenarioError(source, context.diagnostics);
  const refuse = (path: KeyPath, message: string): never => {
    throw scenarioError(source, [{ path, message, atKey: true }]);
  };
  const checkAmount = (path: KeyPath, { currency, per }: Money): void => {
    if (currency !== prices.host.currency)
      refuse(path, `the host's price is in ${prices.host.currency}; use one currency`);
    if (per === 0) refuse(path, "the period is 0; use one such as /y or /5y");
  };
  checkAmount(["host"], prices.host);
  checkAmount(["controller"], prices.controller ?? prices.host);
  const known = [...new Set([...Object.keys(PRODUCTION), ...platforms])];
  for (const [platform, licenses] of Object.entries(prices.licenses)) {
    const path = ["licenses", platform];
    if (!known.includes(platform)) refuse(path, `there is no such platform; ${suggestion(platform, known)}`);
    for (const { price, per, minimumPerSocket } of licenses) {
      checkAmount(path, price);
      if (minimumPerSocket !== undefined && per !== "core")
        refuse(path, '"minimumPerSocket" applies only to licenses per core; remove it');
    }
  }
  const free = Object.keys(asMap(data.licenses)).map((platform) => [platform, []]);
  const licenses = { ...Object.fromEntries(free), ...prices.licenses };
  const missing = platforms.find((platform) => !Object.hasOwn(licenses, platform));
  if (missing !== undefined)
    refuse(["licenses"], `${missing} is missing; add its license, or "${missing}: none" if it needs none`);
  return { ...prices, licenses };
}

export interface PricedHost {
  readonly platform: string;
  /** The physical cores, including those that the platform uses. */
  readonly cores: number;
  readonly runsVms: boolean;
}

/** Returns null if the sheet lacks the platform of a host. */
export function priceOf(prices: PriceSheet, machines: readonly PricedHost[]): SizedDesign["cost_per_year"] {
  const { host, controller = host, sockets = 2 } = prices;
  const perYear = ({ amount, per = YEAR }: Money): number => (amount * YEAR) / per;
  let licenses = 0;
  for (const [platform, own] of grouped(machines, (machine) => machine.platform)) {
    if (!Object.hasOwn(prices.licenses, platform)) return null;
    for (const { price, per, minimum = 0, minimumPerSocket = 0, controllers } of prices.licenses[platform]) {
      const units = own
        .filter(({ runsVms }) => runsVms || controllers)
        .map(
          ({ cores }) =>
            ({ host: 1, socket: sockets, core: Math.max(cores, sockets * minimumPerSocket) })[per],
        );
      licenses +=
        perYear(price) *
        Math.max(
          minimum,
          units.reduce((sum, each) => sum + each, 0),
        );
    }
  }
  const hosts = machines.reduce((sum, { runsVms }) => sum + perYear(runsVms ? host : controller), 0);
  return { total: hosts + licenses, hosts, licenses };
}
