/** The schema of `storage`: an array's name, mirrored arrays, or a datastore that is replicated on hosts. */

import type {
  EnginePolicies,
  PlatformDatastore,
  StretchedDatastoreVotingRules,
} from "../../catalog/platforms/platform.ts";
import {
  MIRRORED_ARRAY_DEFAULTS,
  STRETCH_OWNER_DELAY_DESCRIPTION,
} from "../../catalog/platforms/stretched.ts";
import {
  assumed,
  type DefaultTree,
  mergeDefaults,
  type SourcedDefault,
  sourced,
} from "../../catalog/sourced-default.ts";
import { type Distribution, fixed } from "../../kernel/distributions.ts";
import { assumedArrayName } from "../../model/domains.ts";
import type { DataReplicationMode } from "../../model/service-data.ts";
import { majoritySize } from "../../model/structure/terms.ts";
import { asMap, isMap, type KeyPath, mapValues } from "../paths.ts";
import { DEPRECATED_KEY_SPELLINGS } from "../renamed-keys.ts";
import { choiceJsonSchema, selectedAlternativeIn } from "./choices.ts";
import { type ConfigNode, InvalidValueError } from "./config-node.ts";
import { domainKindImpliedBy } from "./kinds.ts";
import { map, mapOfNamedEntries } from "./maps.ts";
import { POLICY_TYPES, policyDefaultsWithSource } from "./policies.ts";
import { durationOrNever, quantity } from "./quantities.ts";
import { type NameAtPath, nameAtPathListType, nameAtPathType } from "./reference.ts";
import { dataReplicationType } from "./replication.ts";
import { datastorePoliciesType, statedPolicyLayer } from "./stated-policies.ts";
import {
  checkProtection,
  type InnerProtectionSpec,
  innerProtectionOf,
  type ProtectionValues,
  protectionSettingsOf,
  statedReplicas,
} from "./storage-protection.ts";
import { durationDistribution } from "./time.ts";
import {
  count,
  either,
  flag,
  optional,
  type SchemaType,
  type SchemaValueOf,
  type Settings,
  type SettingValues,
  setting,
  text,
  value,
} from "./type.ts";

const witness = either(count(0, 100), nameAtPathType, (written) => typeof written === "number");

const storeSettings = {
  name: optional(
    text,
    "name that tells this datastore from another of the same product; by default the product",
  ),
  copies: optional(count(1, 100), "number of data replicas (replication factor)"),
  apart: setting(
    text,
    "failure domain that separates replicas and witnesses: `host`, `rack`, `room`, ...",
    sourced("host", "each replica is on a different host"),
  ),
  pause: optional(durationDistribution, "I/O stall when a replica is lost"),
  rebuildDelay: {
    ...optional(durationOrNever, "repair delay: time before a lost replica is rebuilt elsewhere"),
    formerly: DEPRECATED_KEY_SPELLINGS.rebuildDelay,
  },
  rebuildSpeed: optional(
    quantity("bandwidth", { isPositive: true, infinite: "unlimited" }),
    "bandwidth that a host devotes to rebuilding replicas",
  ),
  restore: {
    ...optional(durationDistribution, "time to restore a volume from backup after all replicas are lost"),
    formerly: DEPRECATED_KEY_SPELLINGS.restore,
  },
  policies: optional(
    datastorePoliciesType,
    "engine parameters, which override the product and its other keys: `policies: {resync: 20m}`",
  ),
};

const preferred = optional(
  nameAtPathType,
  "site that continues when the sites are cut off from each other; by default the first",
);

const votingSettings = {
  witness: optional(
    witness,
    "domain or host of the witness (tiebreaker), which votes but holds no data; or the number of witnesses, placed on any hosts",
  ),
  preferred,
};

const monitorSettings = {
  hosts: optional(
    nameAtPathListType,
    "hosts, host groups or domains that have OSDs; by default all with a disk",
  ),
  buckets: optional(
    mapOfNamedEntries(nameAtPathListType, "buckets"),
    "hosts of each CRUSH bucket that separates the copies, if the buckets are not locations; replaces `apart` and `hosts`",
  ),
  cluster: optional(text, "name that tells this Ceph cluster from another on the same hosts"),
  crushLocations: optional(
    flag,
    "whether racks and rooms are in the CRUSH map, so that a whole one is never marked out; by default true",
  ),
  pgsPerHost: optional(count(1), "number of placement groups with a copy on each host; by default 2500"),
  unreportedPause: optional(
    durationDistribution,
    "I/O stall instead of a shorter `pause` if fewer than two hosts are left to report a loss",
  ),
  minSize: optional(count(1, 100), "number of copies that must be reachable for I/O to continue (min_size)"),
  monitors: optional(
    either(count(1, 15), nameAtPathListType, (written) => typeof written === "number"),
    "hosts, VMs or domains of the monitors, or their number; by default three; with `none`, they always have a majority",
  ),
  witness: optional(nameAtPathType, "domain or host of the tiebreaker monitor, which turns on stretch mode"),
  preferred,
};

const adaptiveSettings = {
  adaptiveQuorum: optional(
    flag,
    "whether the votes move after the loss of a site, as they do since vSAN 7.0 U3",
  ),
};

const durabilitySettings = {
  durability: optional(flag, "whether durability components record missed writes, as since vSAN 7.0 U2"),
};

const laggingSettings = {
  replication: optional(
    dataReplicationType,
    "how far the replicas on other hosts are behind; by default `synchronous`",
  ),
};

/** Returns the keys that `datastore` accepts. */
function settingsOfStore(datastore: PlatformDatastore): Settings {
  const { witnesses, hasMonitors, stretch, mayLag, store } = datastore;
  return {
    ...storeSettings,
    ...protectionSettingsOf(datastore),
    ...(store?.hasDurabilityComponents && durabilitySettings),
    ...(witnesses && votingSettings),
    ...(hasMonitors && monitorSettings),
    ...(stretch?.ownerHasMajority && adaptiveSettings),
    ...(mayLag && laggingSettings),
  };
}

const MIRRORED = "mirrored";

const mirroredArrays = map({
  arrays: setting(nameAtPathListType, "the two arrays", sourced("array", "the domains of the kind array")),
  witness: optional(
    nameAtPathType,
    "domain or host of the witness (mediator), or `none`; without one, the preferred side decides",
  ),
  preferred,
  pause: setting(
    durationDistribution,
    "I/O stall when an array or the link is lost",
    MIRRORED_ARRAY_DEFAULTS.pause,
  ),
  resync: setting(
    durationDistribution,
    "time that a returning array takes to catch up",
    MIRRORED_ARRAY_DEFAULTS.resync,
  ),
  takeover: setting(
    durationDistribution,
    "time that responders take to force an array without a majority into service, or `never`",
    MIRRORED_ARRAY_DEFAULTS.takeover,
  ),
  restore: {
    ...setting(
      durationDistribution,
      "time to restore from backup after both arrays are lost",
      MIRRORED_ARRAY_DEFAULTS.restore,
    ),
    formerly: DEPRECATED_KEY_SPELLINGS.restore,
  },
});

export type MirroredArraysSpec = SchemaValueOf<typeof mirroredArrays>;

/** The settings of a replicated datastore's quorum, such as its witness, preferred site and monitors. */
export interface DatastoreVotingSpec {
  /** The host or domain of the witness, if the scenario names one. */
  readonly witness?: NameAtPath;
  readonly preferred?: NameAtPath;
  readonly monitors?: number | readonly NameAtPath[];
  /** Set if `monitors` is the default number, which a smaller cluster lowers to one per host. */
  readonly areMonitorsAssumed?: true;
  readonly hasMonitors: boolean;
  readonly ownerAfter: Distribution;
  readonly ownerHasMajority: boolean;
}

/** The `storage` of a cluster or instance group, which determines where the instances' disks are. */
export interface StorageSpec {
  /** The name of an array or replicated datastore, or "shared", "local" or "empty". */
  readonly name: string;
  /** The name of the datastore, if it differs from `name`. */
  readonly label?: string;
  readonly path: KeyPath;
  /**
   * True if `storage` names an assumed array, or the user wrote it as a plain name and not as a map of
   * options. A plain name that matches both a storage array and a replicated datastore means the array.
   */
  readonly isName: boolean;
  /** Set if the user wrote `undescribed`. The `name` is then "shared", or that of the assumed array. */
  readonly isUndescribed?: true;
  /** The settings of a datastore that is replicated on the hosts; absent for other storage. */
  readonly store?: EnginePolicies["store"] &
    InnerProtectionSpec & {
      readonly apart: string;
      /** The hosts that hold the data, if the scenario names them. */
      readonly hosts?: readonly NameAtPath[];
      /** The hosts of each CRUSH bucket, if the buckets are not domains. */
      readonly buckets?: readonly (readonly NameAtPath[])[];
      readonly voting: DatastoreVotingSpec;
      readonly replication?: DataReplicationMode;
      readonly hasExplicitCopies: boolean;
      readonly policies: DefaultTree;
    };
  /** The settings of a mirrored pair of arrays; absent for other storage. */
  readonly mirror?: MirroredArraysSpec;
}

/** Returns the name of the datastore within its cluster. */
export function datastoreNameOf({ name, label }: StorageSpec): string {
  return label ?? name;
}

type StoreValues = SettingValues<typeof storeSettings> &
  ProtectionValues &
  Partial<SettingValues<typeof votingSettings & typeof adaptiveSettings & typeof laggingSettings>> &
  Partial<
    SettingValues<Pick<typeof monitorSettings, "minSize" | "monitors" | "hosts" | "buckets" | "cluster">>
  >;

/** Shared storage of unknown location, which gets an assumed array in a cluster with several locations. */
export const UNDESCRIBED_STORAGE = "undescribed";

const PLACES = ["shared", UNDESCRIBED_STORAGE, "local", "empty"];

/**
 * A textbook replicated datastore, available on every platform. A majority of replicas and witnesses must be
 * reachable, and there are no delays. Two replicas get a witness, like LINSTOR's diskless tiebreaker for
 * DRBD, because otherwise losing either would stop the volume.
 */
export const GENERIC_DATASTORE: PlatformDatastore = {
  does: "each volume is replicated on several hosts",
  copies: assumed(2, "tolerates the loss of one replica"),
  witnesses: (copies) => (copies === 2 ? 1 : 0),
  need: (copies, witnesses) => majoritySize(copies + witnesses),
  mayLag: true,
  store: {
    maintenance: assumed("while-available", "a host enters maintenance only if all volumes stay available"),
  },
};

/**
 * Returns the parser and schema for the scenario key `storage`, given the datastores that the platform
 * offers. Example values are `array-1`, `local`, `vsan` and `{ceph: {copies: 3, apart: rack}}`.
 */
export function storageTypeFor(
  platformStores: Readonly<Record<string, PlatformDatastore>>,
): SchemaType<StorageSpec> {
  const stores: Readonly<Record<string, PlatformDatastore>> = {
    ...platformStores,
    replicated: GENERIC_DATASTORE,
  };
  const storeTypes = mapValues(
    stores,
    (store) => map(settingsOfStore(store)) as SchemaType<unknown> as SchemaType<StoreValues>,
  );
  const types = { ...storeTypes, [MIRRORED]: mirroredArrays };
  const known = Object.keys(types);
  return {
    words: `the name of an array, or one of ${PLACES.join(", ")}, ${known.join(", ")}`,
    schema: { anyOf: [{ type: "string", examples: [...PLACES, ...known] }, choiceJsonSchema(types)] },
    read: (node) => {
      const written = node.value;
      const common = { path: node.path, isName: typeof node.written === "string" };
      if (typeof written === "string" && !known.includes(written)) {
        const name = value("", {}, String).read(node);
        if (name === UNDESCRIBED_STORAGE)
          return { name: undescribedNameAt(node), ...common, isUndescribed: true };
        return { name, ...common, isName: common.isName || !PLACES.includes(name) };
      }
      const arrays = isMap(written)
        ? Object.keys(written).filter((key) => domainKindImpliedBy(key) === "array")
        : [];
      if (arrays.length > 0)
        throw new InvalidValueError(
          `arrays are domains: add \`domains: {${arrays.map((array) => `${array}: {}`).join(", ")}}\`, and use only the name here: ${arrays[0]}`,
        );
      const { name, inside: chosen } = selectedAlternativeIn(node, types);
      const inside = chosen ?? node.withValue({}).at(name);
      if (name === MIRRORED) return { name, ...common, mirror: withoutNone(inside.read(mirroredArrays)) };
      const values = withoutNone(inside.read(storeTypes[name]));
      // Stop after an error, so that its consequences are not reported as further errors.
      if (values === undefined || !node.hasNoErrors) return { name, ...common };
      checkProtection(inside, stores[name], values);
      const voting = votingOf(inside, stores[name], values);
      if (!node.hasNoErrors) return { name, ...common };
      const { store: storeDefaults, ...policies } = storePolicies(stores[name], values, chosen?.written);
      const effective = node
        .withValue(undefined)
        .withDefaults({ policies: storeDefaults })
        .at("policies")
        .read(POLICY_TYPES.store);
      if (effective.layout === "spread" && effective.witnesses > 0 && values.policies !== undefined)
        inside.report(
          'the layout "spread" cannot have witnesses; remove them, or use "volumes"',
          ["policies"],
          true,
        );
      const { apart, replication, hosts, buckets, cluster } = values;
      const hasExplicitCopies =
        statedReplicas(values) !== undefined || (voting.hasMonitors && voting.witness !== undefined);
      const label = values.name ?? (cluster === undefined ? undefined : `${name}-${cluster}`);
      const lags = replication !== undefined && replication.mode !== "synchronous";
      return {
        name,
        ...common,
        ...(label !== undefined && { label }),
        store: {
          ...effective,
          ...innerProtectionOf(values),
          apart,
          ...(hosts && { hosts }),
          ...(buckets && { buckets: Object.values(buckets) }),
          voting,
          ...(lags && { replication }),
          hasExplicitCopies,
          policies,
        },
      };
    },
  };
}

/** Returns the assumed array that the defaults of `node` name, or else "shared". */
function undescribedNameAt(node: ConfigNode): string {
  const { value: byDefault } = node.withValue(undefined);
  return typeof byDefault === "string" && byDefault.endsWith(assumedArrayName("")) ? byDefault : "shared";
}

/**
 * Returns `keys` with `witness` unset if its value is `none`. A scenario writes `witness: none` to remove a
 * witness that an included file sets.
 */
function withoutNone<Keys extends { readonly witness?: number | NameAtPath }>(keys: Keys): Keys {
  const isNone = typeof keys?.witness === "object" && keys.witness.name === "none";
  return isNone ? { ...keys, witness: undefined } : keys;
}

/** Returns the voting settings of the datastore at `node`, and reports any that conflict with each other. */
function votingOf(node: ConfigNode, store: PlatformDatastore, values: StoreValues): DatastoreVotingSpec {
  const { preferred, monitors, adaptiveQuorum, apart, minSize } = values;
  const witness = typeof values.witness === "object" ? values.witness : undefined;
  const isStretched = witness !== undefined && apart !== "host";
  // Adaptive quorum reassigns votes after the loss of a site. It applies to a stretched datastore, which has
  // a witness and keeps its copies in separate failure domains, not just on separate hosts. It also applies
  // to two vSAN hosts with a witness, because vSAN treats each host as a site.
  const movesVotes = isStretched || (witness !== undefined && store.stretch?.ownerHasMajority === true);
  for (const key of ["preferred", "adaptiveQuorum"] as const)
    if (values[key] !== undefined && !(key === "preferred" ? isStretched : movesVotes))
      node.report(
        `"${key}" applies only to a stretched datastore; add, for example, apart: site and witness: witness-site`,
        [key],
        true,
      );
  if (typeof monitors === "number" && witness !== undefined)
    node.report(
      'stretch mode has two monitors in each site and the "witness"; name all five, or remove "monitors"',
      ["monitors"],
      true,
    );
  if (
    values.buckets !== undefined &&
    (apart !== "host" || values.hosts !== undefined || witness !== undefined)
  )
    node.report(
      '"buckets" says where the copies go; remove "apart", "hosts" and "witness"',
      ["buckets"],
      true,
    );
  const copies = statedReplicas(values) ?? Number(defaultCopies(store, values).value);
  if (minSize !== undefined && minSize > copies)
    node.report(`"minSize" cannot exceed the number of copies; specify ${copies} or less`, ["minSize"]);
  const rules = movesVotes && adaptiveQuorum !== false ? store.stretch : undefined;
  return {
    witness,
    preferred,
    ...(store.hasMonitors && monitorsOf(node, values)),
    hasMonitors: store.hasMonitors ?? false,
    ...ownerRules(node, rules),
  };
}

const DEFAULT_MONITORS = assumed(
  3,
  "the fewest that Ceph's manual recommends, on hosts with OSDs that are spread over the locations; at most one per host",
);

/** Stretch mode needs no default, because its sides and its witness vote. */
function monitorsOf(
  node: ConfigNode,
  { monitors, witness }: StoreValues,
): Pick<DatastoreVotingSpec, "monitors" | "areMonitorsAssumed"> {
  if (typeof monitors === "object" && monitors.length === 1 && monitors[0].name === "none") return {};
  if (monitors !== undefined || witness !== undefined) return { monitors };
  const assumedCount = node.at("monitors", monitorSettings.monitors.meaning, DEFAULT_MONITORS).read(count());
  return { monitors: assumedCount, areMonitorsAssumed: true };
}

function ownerRules(
  node: ConfigNode,
  rules?: StretchedDatastoreVotingRules,
): Pick<DatastoreVotingSpec, "ownerAfter" | "ownerHasMajority"> {
  if (rules === undefined) return { ownerAfter: fixed(Number.POSITIVE_INFINITY), ownerHasMajority: false };
  const policies = node.withValue(undefined).at("policies");
  const ownerAfter = policies
    .at("votesMoveAfter", STRETCH_OWNER_DELAY_DESCRIPTION, rules.ownerAfter)
    .read(durationDistribution);
  return { ownerAfter, ownerHasMajority: rules.ownerHasMajority };
}

function defaultCopies({ copies, stretch }: PlatformDatastore, { witness }: StoreValues): SourcedDefault {
  return (witness !== undefined && stretch?.copies) || copies;
}

function storePolicies(datastore: PlatformDatastore, values: StoreValues, written: unknown): DefaultTree {
  const { witnesses: witnessesOf, need, hasMonitors, store = {}, recovery } = datastore;
  const { erasure, witness } = values;
  const copies = statedReplicas(values);
  const fallback = defaultCopies(datastore, values);
  const replicas = copies ?? Number(fallback.value);
  const named = hasMonitors ? 0 : 1;
  const votes = typeof witness === "object" ? named : (witness ?? witnessesOf?.(replicas) ?? 0);
  const userOverride = (key: string, ...keys: readonly string[]): DefaultTree => {
    const value = isMap(written) ? written[key] : undefined;
    const store = Object.fromEntries(keys.map((policyKey) => [policyKey, value]));
    return value === undefined ? {} : policyDefaultsWithSource({ store }, { source: `${key}, set by you` });
  };
  const counts =
    erasure && datastore.erasure
      ? { replicas, dataShards: erasure.data, need: datastore.erasure.need(erasure.data, erasure.parity) }
      : { replicas, witnesses: votes, need: need(replicas, votes) };
  // A product that rebuilds a failed drive at once has a timer only for absent hosts.
  const sparesDestroyed = store.rebuildAfterDiskLoss?.value === "0s" && values.rebuildDelay !== Infinity;
  const delays = sparesDestroyed ? ["rebuildAfter"] : ["rebuildAfter", "rebuildAfterDiskLoss"];
  return [
    policyDefaultsWithSource(
      { store: counts },
      copies === undefined ? fallback : { source: `${erasure ? "erasure" : "copies"}, set by you` },
    ),
    ...["rebuildDelay", DEPRECATED_KEY_SPELLINGS.rebuildDelay].map((key) => userOverride(key, ...delays)),
    userOverride("minSize", "need"),
    userOverride("pause", "pause"),
    userOverride("unreportedPause", "unreportedPause"),
    userOverride("crushLocations", "waitsForLocations"),
    userOverride("pgsPerHost", "placementGroupsPerHost"),
    userOverride("durability", "hasDurabilityComponents"),
    userOverride("rebuildSpeed", "rebuildBandwidth"),
    ...["restore", DEPRECATED_KEY_SPELLINGS.restore].map((key) => userOverride(key, "restore")),
    statedPolicyLayer({ store: asMap(written).policies }),
  ].reduce(mergeDefaults, { store, ...(recovery && { recovery }) } as DefaultTree);
}
