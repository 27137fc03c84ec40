/** The output of `quorate platforms` and `quorate field-data`: built-in values with their sources. */

import type { FailureDataSet } from "../../catalog/field-data/index.ts";
import type {
  Platform,
  PlatformOptions,
  PolicyDefaults,
  RecoveryOrRebalancingMethods,
} from "../../catalog/platforms/platform.ts";
import { STRETCH_OWNER_DELAY_DESCRIPTION } from "../../catalog/platforms/stretched.ts";
import {
  type DefaultTree,
  isSourcedDefault,
  plausibleRangeText,
  type SourcedDefault,
} from "../../catalog/sourced-default.ts";
import { POLICY_SETTINGS } from "../../scenario/schema/policies.ts";
import { formatValueForDisplay, type Settings } from "../../scenario/schema/type.ts";
import { type Blocks, type Document, list, section, table, text } from "../document/document.ts";

export function platformsView(platforms: readonly Platform[]): Blocks {
  return table("Platforms", platforms, [
    ["platform", ({ name }) => name],
    ["description", ({ title }) => title],
  ]);
}

export function platformView(platform: Platform, isFull = false): Document {
  const { name, title, recovery, rebalancing, storage, options, cluster, hosts, instances } = platform;
  const datastores = Object.entries(storage).map(
    ([key, { does, copies, stretch, recovery = {}, store = {} }]) =>
      section(
        { title: key },
        text(does),
        settingList([entry("copies", copies, "number of data replicas")]),
        isFull && parameterList({ recovery, store }),
        stretch &&
          section(
            { title: "With a witness and two sites" },
            list([
              entry("votesMoveAfter", stretch.ownerAfter, STRETCH_OWNER_DELAY_DESCRIPTION),
              ...defaultEntries(stretch.copies ? { copies: stretch.copies } : {}),
            ]),
          ),
      ),
  );
  return {
    title: `${name}: ${title}`,
    blocks: [
      text(
        "You can set the options and override the defaults in a scenario. The internal parameters, which --full lists, follow from them.",
      ),
      section(
        { title: "Recovery after a host failure (cluster key: recovery)" },
        choiceSections(recovery, isFull),
      ),
      section({ title: "Load rebalancing (cluster key: rebalancing)" }, choiceSections(rebalancing, isFull)),
      section({ title: "Replicated datastores on the hosts (cluster key: storage)" }, datastores),
      section({ title: `Platform options (cluster key: platform.${name})` }, list(optionEntries(options))),
      section({ title: "Cluster defaults" }, list(defaultEntries(cluster))),
      section({ title: "Host defaults" }, list(defaultEntries(hosts))),
      section({ title: "Instance defaults" }, list(defaultEntries(instances))),
      section(
        { title: "Internal parameters that apply unless a choice above overrides them" },
        isFull && list(parameterEntries(platform.policies)),
      ),
    ],
  };
}

export function dataSetsView(dataSets: readonly FailureDataSet[]): Blocks {
  return table("Field data", dataSets, [
    ["data set", ({ name }) => name],
    ["description", ({ title, kinds }) => `${title}. Applies to: ${Object.keys(kinds).join(", ")}.`],
  ]);
}

export function dataSetView({ name, title, citation, says, leavesOut, kinds }: FailureDataSet): Document {
  return {
    title: `${name}: ${title}`,
    blocks: [
      section({ title: "Source" }, text(citation)),
      section({ title: "Findings" }, list(says)),
      section({ title: "Limitations" }, list(leavesOut)),
      Object.entries(kinds).map(([kind, failures]) =>
        section({ title: `Failures of each ${kind}` }, list(defaultEntries(failures))),
      ),
    ],
  };
}

/** Returns a section per alternative, such as each recovery method. The first is marked as the default. */
function choiceSections(choices: RecoveryOrRebalancingMethods, isFull: boolean): Blocks {
  return Object.entries(choices).map(([name, { does, settings = {}, ...policies }], i) =>
    section(
      { title: i === 0 ? `${name} (default)` : name },
      text(does),
      settingList(optionEntries(settings)),
      isFull && parameterList(policies),
    ),
  );
}

function settingList(entries: readonly string[]): Blocks {
  return section({ title: "Options" }, list(entries));
}

function parameterList(policies: PolicyDefaults): Blocks {
  return section({ title: "Internal parameters" }, list(parameterEntries(policies)));
}

function optionEntries(options: PlatformOptions): string[] {
  return Object.entries(options).map(([name, { meaning, otherwise, words }]) =>
    entry(name, otherwise, words === undefined ? meaning : `${meaning}. Values: ${words.join(", ")}`),
  );
}

function parameterEntries(policies: PolicyDefaults): string[] {
  const settings: Readonly<Record<string, Settings>> = POLICY_SETTINGS;
  return Object.entries(policies).flatMap(([policy, defaults]) =>
    Object.entries<SourcedDefault>(defaults).map(([key, sourced]) =>
      entry(`${policy}.${key}`, sourced, settings[policy][key].meaning),
    ),
  );
}

function defaultEntries(defaults: DefaultTree, prefix = ""): string[] {
  return Object.entries(defaults).flatMap(([key, child]) =>
    isSourcedDefault(child) ? entry(prefix + key, child) : defaultEntries(child, `${prefix}${key}.`),
  );
}

function entry(key: string, { value, source, isAssumed, range }: SourcedDefault, meaning?: string): string {
  const description =
    meaning === undefined ? "" : `. ${meaning.replace(/^[a-z](?=[a-z-]* )/, (first) => first.toUpperCase())}`;
  return `${key}: ${formatValueForDisplay(value)}${description}. ${isAssumed ? "Assumption" : "Source"}: ${source}.${range ? ` ${plausibleRangeText(range)}.` : ""}`;
}
