/**
 * The schema of failure domains, such as locations, power feeds, switches and arrays, whose loss affects
 * their dependents.
 */
import { type DefaultTree, mergeDefaults, sourced } from "../../catalog/sourced-default.ts";
import { SITE_LINK_DOMAIN_KIND } from "../../model/sites.ts";
import { isMap, mapValues } from "../paths.ts";
import { type ConfigNode, InvalidValueError } from "./config-node.ts";
import { componentAgeSetting, type FailureModeSpec, failureModesTypeFor } from "./failures.ts";
import { DOMAIN_KINDS, defaultRechargeFactor, domainKindImpliedBy } from "./kinds.ts";
import { map } from "./maps.ts";
import { moneyTypeFor } from "./money.ts";
import { locationsType, rejectBothPerAndInKeys } from "./places.ts";
import { componentReferenceListType, nameAtPathListType, nameAtPathType } from "./reference.ts";
import { durationDistribution } from "./time.ts";
import {
  count,
  describeValue,
  flag,
  number,
  optional,
  type SchemaType,
  type SchemaValueOf,
  setting,
  word,
} from "./type.ts";

const kinds = Object.keys(DOMAIN_KINDS);

/**
 * The schema type of a battery's `recharge` key: the recharge time divided by the time that the battery
 * lasts. It is a ratio rather than a duration, because a data sheet's recharge time holds for only one power
 * draw. The ratio holds for any power draw.
 */
const rechargeFactor: SchemaType<number> = {
  ...number(0),
  read: (node) => {
    if (typeof node.value !== "string") return number(0).read(node);
    throw new InvalidValueError(
      `"recharge" is a multiple of "lasts", not a duration; specify a number such as 10 instead of ${node.value}`,
    );
  },
};

/**
 * The schema type of the key `shutsDown`, which makes hosts shut down their instances gracefully before the
 * ride-through time ends. It is a boolean, or `always` to shut down even if the supply has returned.
 */
const shutdown: SchemaType<boolean | "always"> = {
  words: "true, false or always",
  schema: { anyOf: [flag.schema, { enum: ["always"] }] },
  read: (node) => {
    if (node.value === "always") return word("always").read(node);
    if (node.accepts(flag, node.value)) return flag.read(node);
    throw new InvalidValueError(`expected true, false or always, but found ${describeValue(node.value)}`);
  },
};

const domainOf = (kind: string) =>
  map({
    kind: setting(word(...kinds), "kind of domain; by default inferred from the name"),
    count: optional(count(1, 10_000), "number of identical domains, named rack-1, rack-2, ..."),
    per: optional(nameAtPathType, "creates `count` domains for each rack, room or host: `per: rack`"),
    in: optional(locationsType, "location: the enclosing domains"),
    between: optional(
      nameAtPathListType,
      "makes the domain a link that joins locations: `between: zone` or `between: [zone-1, zone-2]`",
    ),
    needs: optional(
      componentReferenceListType,
      "dependencies; those of a site, zone, room, row or rack apply to everything in it",
    ),
    mountedBy: optional(
      nameAtPathListType,
      "hosts or domains that can reach an array: `mountedBy: [esx-01, esx-02]`; by default all",
    ),
    backedBy: optional(
      componentReferenceListType,
      "hosts, VMs or pods that provide an array or a witness, which is down while they are: `backedBy: lab-vm`; with an amount, as under `needs`, some suffice",
    ),
    lasts: optional(
      durationDistribution,
      "ride-through (autonomy) time: how long dependents survive an outage, on battery or thermal inertia",
    ),
    recharge: optional(
      rechargeFactor,
      "recharge time as a multiple of the ride-through time used: 10 for a battery, 1 for cooling",
    ),
    shutsDown: optional(
      shutdown,
      "hosts shut down their instances gracefully before `lasts` expires; with `always`, even if the supply has returned",
    ),
    start: setting(
      durationDistribution,
      "startup time after power returns; for a generator, after the primary supply fails",
      sourced("0s", "no startup delay"),
    ),
    age: componentAgeSetting,
    failures: setting(failureModesTypeFor(kind), "failure modes"),
    cost: optional(moneyTypeFor(), "cost per domain"),
  });

const types = mapValues(DOMAIN_KINDS, (_, kind) => domainOf(kind));

export interface DomainSpec extends Omit<SchemaValueOf<ReturnType<typeof domainOf>>, "failures"> {
  readonly failures: Readonly<Record<string, FailureModeSpec>>;
}

export const failureDomainType: SchemaType<DomainSpec> = {
  ...types.rack,
  words: "a domain: {} for the defaults of its kind, or a map with count, in, needs, failures, ...",
  read: (node) => {
    const kind = kindOf(node);
    const isName = (item: unknown) => typeof item === "string" && /^\w[\w .-]*$/.test(item);
    if (Array.isArray(node.written) && node.written.length > 0 && node.written.every(isName))
      throw new InvalidValueError(
        `a domain cannot be a list; write a separate entry for each: ${node.written.map((name) => `${name}: {kind: ${kind}}`).join(", ")}`,
      );
    const { lasts, start } = DOMAIN_KINDS[kind];
    const keys = isMap(node.written) ? node.written : {};
    // A backed domain has no hardware of its own.
    const failures = keys.backedBy === undefined ? DOMAIN_KINDS[kind].failures : {};
    const hasRideThrough = (keys.lasts ?? lasts) !== undefined;
    if (!hasRideThrough && keys.recharge !== undefined)
      node.report(
        '"recharge" requires "lasts"; add a ride-through time or remove this key',
        ["recharge"],
        true,
      );
    if (!hasRideThrough && (keys.shutsDown === true || keys.shutsDown === "always"))
      node.report(
        '"shutsDown" requires "lasts"; add a ride-through time or remove this key',
        ["shutsDown"],
        true,
      );
    const isSeveral = (keys.count ?? 1) !== 1 || keys.per !== undefined || isMap(keys.in);
    if (keys.mountedBy !== undefined && (kind !== "array" || isSeveral))
      node.report(
        '"mountedBy" applies only to a single array; for one array in each location, write needs: array on the hosts',
        ["mountedBy"],
        true,
      );
    checkLink(node, kind);
    const defaults = {
      kind: sourced(
        kind,
        kind === SITE_LINK_DOMAIN_KIND ? "inferred from `between`" : "inferred from the name",
      ),
      ...mergeDefaults({ failures: { ...failures } }, (node.defaults as DefaultTree | undefined) ?? {}),
      ...(lasts && { lasts }),
      ...(hasRideThrough && { recharge: defaultRechargeFactor(DOMAIN_KINDS[kind]) }),
      ...(start && { start }),
    };
    rejectBothPerAndInKeys(node);
    return types[kind].read(node.withDefaults(defaults));
  },
};

/**
 * Reports a link between sites that lacks `between` or has keys that do not apply to links. Also reports
 * `between` on any other kind of domain.
 */
function checkLink(node: ConfigNode, kind: string): void {
  const keys = isMap(node.written) ? node.written : {};
  if (kind !== SITE_LINK_DOMAIN_KIND) {
    if (keys.between !== undefined)
      node.report(
        `"between" applies only to the kind ${SITE_LINK_DOMAIN_KIND}; remove it, or remove "kind"`,
        ["between"],
        true,
      );
    return;
  }
  if (node.at("between").isAbsent)
    node.report("a link needs the locations that it joins; specify them, as in between: site", [], true);
  for (const key of ["per", "in", "lasts", "backedBy"])
    if (keys[key] !== undefined) node.report(`"${key}" does not apply to a link; remove it`, [key], true);
}

function kindOf(node: ConfigNode): string {
  const { path, written } = node;
  const name = String(path.at(-1));
  const explicitKind = isMap(written) ? written.kind : undefined;
  if (typeof explicitKind === "string" && kinds.includes(explicitKind)) return explicitKind;
  if (!node.at("between").isAbsent) return SITE_LINK_DOMAIN_KIND;
  // If the user specified an invalid `kind`, that error is reported when the key itself is read, so "rack"
  // serves as a placeholder here.
  const kind = domainKindImpliedBy(name) ?? (explicitKind === undefined ? undefined : "rack");
  if (kind !== undefined) return kind;
  node.report(
    `the kind of ${JSON.stringify(name)} cannot be inferred from its name; specify it, as in {kind: switch}. The kinds are ${kinds.join(", ")}`,
    [],
    true,
  );
  // Continue with an arbitrary kind, so that the domain's other errors are reported in the same run.
  return "rack";
}
