/**
 * Finds the copies of a service that the model treats alike, so that their expected values are equal. Where
 * it is in doubt, it tells them apart.
 */
import { entryIn } from "../../kernel/entry-in.ts";
import type { Model } from "../model.ts";
import type { ComponentRef } from "../services.ts";
import { ComponentTraits } from "./component-traits.ts";
import { hasRoomFor } from "./restart-room.ts";

/** Returns the indexes of the services in each set that one `count` created, if they are exchangeable. */
export function exchangeableServiceSets(model: Model): number[][] {
  const names = new Set(model.services.flatMap(({ oneOf }) => oneOf ?? []));
  const sets = [...names]
    .map((name) => [...model.services.keys()].filter((service) => model.services[service].oneOf === name))
    .filter(({ length }) => length > 1);
  if (sets.length === 0) return [];
  const traits = new ComponentTraits(model);
  return sets.filter((members) => areExchangeable(model, traits, members));
}

function areExchangeable(model: Model, traits: ComponentTraits, members: readonly number[]): boolean {
  const [first, second] = members.slice(0, 2).map((service) => describe(traits, service, new Set()));
  const shared = new Set([...first.parts.keys()].filter((key) => second.parts.has(key)));
  const [{ text, parts }, ...others] = members.map((service) => describe(traits, service, shared));
  const own = [...parts.values()].flatMap(({ kind, index }) => (kind === "instance" ? index : []));
  return others.every((other) => other.text === text) && hasRoomFor(model, own);
}

/**
 * Describes a service and all that it needs, apart from the `shared` components. Hosts, domains and shared
 * components appear by their identity, and all others by the order in which they are reached.
 */
function describe(
  traits: ComponentTraits,
  service: number,
  shared: ReadonlySet<string>,
): { text: string; parts: Map<string, ComponentRef> } {
  const parts = new Map<string, ComponentRef>();
  const numbers = new Map<string, string>();
  const labelOf = ({ kind, index }: ComponentRef): string => {
    const key = `${kind} ${index}`;
    if (kind === "host" || kind === "domain" || shared.has(key)) return key;
    parts.set(key, { kind, index });
    return entryIn(numbers, key, () => `#${numbers.size}`);
  };
  labelOf({ kind: "service", index: service });
  const descriptions: unknown[] = [];
  // The map grows during this loop.
  for (const part of parts.values()) descriptions.push(traits.of(part, labelOf));
  return { text: JSON.stringify(descriptions), parts };
}
