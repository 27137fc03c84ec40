/** A fact: a value in the words of the scenario language, and where it comes from. What a scenario does not say is one. */
export type FactValue =
  | string
  | number
  | boolean
  | readonly FactValue[]
  | { readonly [key: string]: FactValue };

export interface Fact {
  readonly value: FactValue;
  /** Product document, option name, paper; or why the number was assumed. */
  readonly source: string;
  /** The number has no source. */
  readonly isAssumed?: true;
}

/** Facts under the keys of the language: what holds of a thing unless a scenario says otherwise. */
export interface Facts {
  readonly [key: string]: Fact | Facts;
}

export function fact(value: FactValue, source: string): Fact {
  return { value, source };
}

export function assumed(value: FactValue, source: string): Fact {
  return { value, source, isAssumed: true };
}

export function isFact(facts: Fact | Facts | undefined): facts is Fact {
  return facts !== undefined && typeof facts.source === "string";
}

/** Facts over facts, key by key at every depth. */
export function lay(under: Facts, over: Facts): Facts {
  const result: Record<string, Fact | Facts> = { ...under };
  for (const [key, facts] of Object.entries(over)) {
    const below = result[key];
    result[key] = below === undefined || isFact(below) || isFact(facts) ? facts : lay(below, facts);
  }
  return result;
}
