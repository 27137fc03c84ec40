/** Looks up the nodes, hosts and domains that a question names. */
import { listed, nearest } from "../../text/nearest.ts";
import { UsageError } from "../../usage-error.ts";
import type { PresentSite, SiteTarget } from "./site.ts";

const NEAREST_MAX = 3;

export function targetNamed({ targets }: PresentSite, name: string): SiteTarget {
  const isSame = (other: string): boolean => other.toLowerCase() === name.toLowerCase();
  const exact = targets.filter((target) => isSame(target.name));
  const found = exact.length > 0 ? exact : targets.filter(({ aliases }) => aliases.some(isSame));
  if (found.length === 1) return found[0];
  if (found.length > 1)
    throw new UsageError(
      `${JSON.stringify(name)} is ambiguous; ${listed(found.map(({ aliases }) => aliases[0]))}`,
    );
  const names = new Set(targets.flatMap((target) => [target.name, ...target.aliases.slice(1)]));
  const near = Array.from({ length: NEAREST_MAX }).flatMap(() => {
    const next = nearest(name, names);
    return next !== undefined && names.delete(next) ? next : [];
  });
  const hint =
    near.length > 0
      ? `did you mean ${near.map((each) => JSON.stringify(each)).join(" or ")}?`
      : listed(targets.map((target) => target.name));
  throw new UsageError(`the exports have no node, host or location ${JSON.stringify(name)}; ${hint}`);
}
