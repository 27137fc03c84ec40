/** Services alike by what they are written under, with their numbers; one alone is no set. */
export function setsOf(
  services: readonly { readonly oneOf?: string }[],
): { readonly name: string; readonly members: readonly number[] }[] {
  const sets = new Map<string, number[]>();
  services.forEach(({ oneOf }, service) => {
    if (oneOf !== undefined) sets.set(oneOf, [...(sets.get(oneOf) ?? []), service]);
  });
  return [...sets].filter(([, members]) => members.length > 1).map(([name, members]) => ({ name, members }));
}
