/** Reads a price sheet, and prices a design with it. */

import { PRODUCTION_SETUPS } from "../../catalog/production.ts";
import { readScenarioText } from "../../scenario/input-files.ts";
import { parseYamlMap } from "../../scenario/load/load.ts";
import { errorFromDiagnostics } from "../../scenario/load/problems.ts";
import { asMap, type KeyPath } from "../../scenario/paths.ts";
import { ConfigNode, ReadContext } from "../../scenario/schema/config-node.ts";
import { map, mapOfNamedEntries } from "../../scenario/schema/maps.ts";
import { type Money, moneyTypeFor } from "../../scenario/schema/money.ts";
import {
  count,
  flag,
  list,
  number,
  optional,
  required,
  type SchemaValueOf,
  word,
} from "../../scenario/schema/type.ts";
import { sumBy } from "../../statistics/sum.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { spellingSuggestionText } from "../../text/nearest.ts";
import { YEAR } from "../../text/units.ts";
import { runsVms } from "./machines.ts";
import { type BillOfMaterialsHostLine, LICENSE_UNITS, type LicenseLine } from "./sizing.ts";

const yearly = moneyTypeFor("per time");

const license = map({
  price: required(yearly, "price of one unit"),
  per: required(word(...LICENSE_UNITS), "licensed unit"),
  includedPerCore: optional(number(0, 1000), "TiB that each licensed core includes"),
  minimum: optional(count(0), "least number of units in an order"),
  minimumPerSocket: optional(count(0), "least number of cores that are licensed for each socket"),
  controllers: optional(flag, "whether hosts that run no VMs need licenses too"),
});

const sheet = map({
  host: required(yearly, "price of a host"),
  controller: optional(yearly, "price of a host that runs no VMs; by default that of a host"),
  witness: optional(yearly, "price of a witness; by default that of a controller"),
  perCore: optional(yearly, "price of each core, added to that of a host"),
  perMemoryGiB: optional(yearly, "price of each GiB of memory, added to that of a host"),
  perDiskTB: optional(yearly, "price of each TB of raw disk, added to that of a host"),
  sockets: optional(count(1, 64), "sockets of the hosts whose number is unknown; by default 2"),
  licenses: required(mapOfNamedEntries(list(license)), "licenses of each platform"),
});

export type PriceSheet = SchemaValueOf<typeof sheet>;

/**
 * Reads a price sheet. Throws a ScenarioError if it is invalid, or has no license entry for one of
 * `platforms`.
 */
export function readPrices(
  file: string,
  platforms: readonly string[],
  text = readScenarioText(file),
): PriceSheet {
  const { file: source, data } = parseYamlMap(
    text,
    file,
    "a price sheet must be a YAML map with the keys host and licenses",
  );
  const context = new ReadContext();
  const prices = new ConfigNode(context, [], data, undefined, "platform default").read(sheet);
  if (context.diagnostics.length > 0) throw errorFromDiagnostics(source, context.diagnostics);
  const refuse = (path: KeyPath, message: string): never => {
    throw errorFromDiagnostics(source, [{ path, message, atKey: true }]);
  };
  const checkAmount = (path: KeyPath, { currency, per }: Money): void => {
    if (currency !== prices.host.currency)
      refuse(path, `the host's price is in ${prices.host.currency}; use one currency`);
    if (per === 0) refuse(path, "the period is 0; use one such as /y or /5y");
  };
  for (const key of ["host", "controller", "witness", "perCore", "perMemoryGiB", "perDiskTB"] as const)
    checkAmount([key], prices[key] ?? prices.host);
  const known = [...new Set([...Object.keys(PRODUCTION_SETUPS), ...platforms])];
  for (const [platform, licenses] of Object.entries(prices.licenses)) {
    const path = ["licenses", platform];
    if (!known.includes(platform))
      refuse(path, `there is no such platform; ${spellingSuggestionText(platform, known)}`);
    for (const { price, per, minimumPerSocket, includedPerCore } of licenses) {
      if (includedPerCore !== undefined && per !== "TiB")
        refuse(path, '"includedPerCore" applies only to licenses per TiB; remove it');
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

/** The number of sockets that is assumed if neither the scenario nor the price sheet gives one. */
export const DEFAULT_SOCKETS_PER_HOST = 2;

function perYear(price: Money | undefined): number {
  return price ? (price.amount * YEAR) / (price.per ?? YEAR) : 0;
}

/**
 * Returns the yearly price of one host. If the sheet has a price for a controller or a witness, nothing is
 * added for its cores, memory or disks.
 */
export function yearlyHostPrice(
  prices: PriceSheet,
  line: Omit<BillOfMaterialsHostLine, "cost_per_year">,
): number {
  const flat = (line.role === "witness" ? prices.witness : undefined) ?? prices.controller;
  if (!runsVms(line) && flat !== undefined) return perYear(flat);
  return (
    perYear(prices.host) +
    perYear(prices.perCore) * (line.cores ?? 0) +
    (perYear(prices.perMemoryGiB) * (line.memory_bytes ?? 0)) / 2 ** 30 +
    (perYear(prices.perDiskTB) * line.disk_bytes) / 1e12
  );
}

/**
 * A line of the bill of materials, with the platform that its hosts are licensed for. `isPooled` is true if
 * the hosts' disks form a distributed datastore.
 */
type LicensedHosts = BillOfMaterialsHostLine & { readonly platform: string; readonly isPooled: boolean };

/**
 * Counts the licenses that `hosts` need. If a platform has no prices, every kind of unit is counted, without
 * a cost.
 */
export function licensesOf(hosts: readonly LicensedHosts[], prices: PriceSheet | undefined): LicenseLine[] {
  return groupByKey(hosts, ({ platform }) => platform).flatMap(([platform, own]) => {
    const licenses: readonly (Partial<SchemaValueOf<typeof license>> & Pick<LicenseLine, "per">)[] =
      prices?.licenses[platform] ?? LICENSE_UNITS.map((per) => ({ per }));
    const unitsOf = ({
      per,
      minimum = 0,
      minimumPerSocket = 0,
      includedPerCore = 0,
      controllers,
    }: (typeof licenses)[number]): number => {
      const units = sumBy(
        own.filter((line) => runsVms(line) || (controllers && line.cores !== null)),
        ({ count, sockets, cores, disk_bytes, isPooled }) =>
          count *
          {
            host: 1,
            socket: Number(sockets),
            core: Math.max(Number(cores), Number(sockets) * minimumPerSocket),
            TiB: isPooled ? disk_bytes / 2 ** 40 : 0,
          }[per],
      );
      const included =
        includedPerCore &&
        includedPerCore * unitsOf(licenses.find((each) => each.per === "core") ?? { per: "core" });
      // The small subtraction keeps a rounding error from adding a whole unit.
      return units > included ? Math.max(minimum, Math.ceil(units - included - 1e-6)) : 0;
    };
    return licenses
      .map((each) => ({
        platform,
        per: each.per,
        units: unitsOf(each),
        cost_per_year: each.price ? unitsOf(each) * perYear(each.price) : null,
      }))
      .filter(({ units }) => units > 0);
  });
}
