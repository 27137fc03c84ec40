/** Failures and times of 0.1.0 in the words of the language. */
import { compact, entriesOf, isMap, mapOf, type Old } from "./old.ts";

/** `{uniform: {min: 1h, max: 6h}}` was what is `1h..6h`. */
export function timeOf(value: unknown): unknown {
  if (!isMap(value)) return value;
  const [[family, parameters]] = Object.entries(value);
  if (family === "fixed") return parameters;
  if (family === "uniform" && isMap(parameters)) return `${parameters.min}..${parameters.max}`;
  if (family === "lognormal") return parameters;
  if (family === "exponential" && isMap(parameters)) return { exponential: parameters.mean };
  if (family === "empirical" && isMap(parameters)) return { empirical: parameters.values };
  if (family === "hazard" && isMap(parameters)) return { hazard: parameters.steps };
  if (family === "mixture" && Array.isArray(parameters)) return mixtureOf(parameters.map(mapOf));
  return value;
}

function mixtureOf(parts: readonly Old[]): Old {
  const total = parts.reduce((sum, { weight }) => sum + Number(weight), 0);
  return Object.fromEntries(
    parts.map(({ weight, ...part }) => [
      `${Number(((100 * Number(weight)) / total).toPrecision(12))}%`,
      timeOf(part),
    ]),
  );
}

const EFFECTS: Old = { isolate: "isolated", partition: "partitioned", stall: "hanging" };

export function effectOf({ effect, slow, diskLoss }: Old): unknown {
  if (effect === "slow") return { slow };
  if (typeof effect === "string" && effect !== "down") return EFFECTS[effect] ?? effect;
  const lost = Number(String(diskLoss ?? "0%").replace("%", ""));
  if (lost === 0) return undefined;
  return lost === 100
    ? "destroyed"
    : { [`${Number((100 - lost).toPrecision(12))}%`]: "down", [`${lost}%`]: "destroyed" };
}

/** `crews`: names of those there are; of hosts the first repair unless others are named. */
export function failuresOf(failures: unknown, owner: "host" | "domain", crews: readonly string[]): unknown {
  if (failures === undefined) return owner === "domain" ? "none" : undefined;
  if (!isMap(failures)) return failures;
  const all = Object.entries(failures);
  if (all.length === 0) return "none";
  const { from, ...own } = failures;
  const translated = entriesOf(own).map(([name, failure]) => [
    name,
    failureOf(failure, owner, crews, from !== undefined),
  ]);
  return { from: from ?? "none", ...Object.fromEntries(translated) };
}

/** `isChange`: of a failure that field data have. */
function failureOf(failure: Old, owner: "host" | "domain", crews: readonly string[], isChange: boolean): Old {
  const { mtbf, afr, fit, lifetime, ageing, units, mttr, repair, crew, commonCause, warning } = failure;
  const first = owner === "host" ? crews[0] : undefined;
  const isNobody = crew === undefined && first !== undefined && !isChange;
  return compact({
    mtbf,
    afr: afr ?? mapOf(ageing).afr,
    fit,
    lifetime: timeOf(lifetime),
    renewed: owner === "host" && lifetime !== undefined && lifetime !== "never" ? "repair" : undefined,
    count: units,
    mttr,
    repair: timeOf(repair),
    by: isNobody ? "nobody" : crew === first ? undefined : crew,
    hits: commonCause === undefined ? undefined : hitsOf(mapOf(commonCause)),
    effect: effectOf(failure),
    warning: isMap(warning) ? { ...warning, ahead: timeOf(warning.ahead) } : undefined,
  });
}

function hitsOf({ shocks, ...others }: Old): Old {
  if (shocks === undefined) return others;
  const { mtbf, probability: chance, lethal } = mapOf(shocks);
  return { shocks: compact({ mtbf, chance, lethal: mapOf(lethal).mtbf }), ...others };
}
