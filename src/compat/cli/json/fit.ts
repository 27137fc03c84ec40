/** The fields of 0.1.0 in `quorate fit --json`. `scenario.exponential` stays a string, because 0.2.0 changed its type. */

interface FitJson {
  readonly columns: readonly { readonly role: string }[];
  readonly quantities: readonly {
    readonly families: readonly { readonly family: string; readonly scenario: object | null }[];
  }[];
}

/** The role of a column can have only one name: it is that of 0.1.0 if the flag of 0.1.0 named the column. */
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
