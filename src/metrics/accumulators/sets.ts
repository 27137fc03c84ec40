/**
 * Groups identical services by the name of their common definition (`oneOf`). Returns the service indexes of
 * each group with at least two services.
 */
export function identicalServiceSets(
  services: readonly { readonly oneOf?: string }[],
): { readonly name: string; readonly members: readonly number[] }[] {
  const sets = new Map<string, number[]>();
  services.forEach(({ oneOf }, service) => {
    if (oneOf !== undefined) sets.set(oneOf, [...(sets.get(oneOf) ?? []), service]);
  });
  return [...sets].filter(([, members]) => members.length > 1).map(([name, members]) => ({ name, members }));
}
