/**
 * Adds the fields of release 0.1.0 to the output of `quorate fit --json`. One field is not restored:
 * `scenario.exponential` was an object in 0.1.0, but has been a string since 0.2.0.
 */

interface FitJson {
  readonly columns: readonly { readonly role: string }[];
  readonly quantities: readonly {
    readonly families: readonly { readonly family: string; readonly scenario: object | null }[];
  }[];
}

/**
 * Adds the fields of release 0.1.0 to the JSON output of `quorate fit`. The column role `part` is printed as
 * `component` if the old flag `--component` named the column.
 */
export function withLegacyFitFields(json: Record<string, unknown>, options: object): object {
  const { columns, quantities } = json as unknown as FitJson;
  return {
    ...json,
    columns: columns.map((column) =>
      column.role === "part" && "component" in options ? { ...column, role: "component" } : column,
    ),
    quantities: quantities.map((quantity) => ({
      ...quantity,
      families: quantity.families.map((fit) =>
        fit.family === "lognormal" && fit.scenario !== null
          ? { ...fit, scenario: { ...fit.scenario, lognormal: fit.scenario } }
          : fit,
      ),
    })),
  };
}
