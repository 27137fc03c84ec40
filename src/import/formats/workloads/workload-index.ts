/** Finds the workloads whose pods a label selector matches, without comparing it with every workload. */
import { z } from "zod";
import { sumBy } from "../../../statistics/sum.ts";
import {
  type LABEL_SELECTOR,
  type LabelRequirement,
  labelRequirementsOf,
  meetsLabelRequirements,
} from "../kubernetes-selectors.ts";
import { type NamedObject, namespaceOf, type ObjectReader, podLabelsOf } from "./objects.ts";
import { LABELED_METADATA, type PodLabels, type WorkloadManifest } from "./schemas.ts";

type PodSelector = z.infer<typeof LABEL_SELECTOR>;

/** The scope that covers all namespaces. */
export const ALL_NAMESPACES = "*";
/** The scope of the workloads whose manifests have no namespace. */
export const NO_NAMESPACE = "";

/**
 * Looks up workloads by label selector. Each result is an array of positions in `workloads`, in ascending
 * order. Results are cached, so equal queries return the same array.
 */
export class WorkloadIndex {
  readonly workloads: readonly WorkloadManifest[];
  readonly #entries = new Map<string, number[]>();
  readonly #answers = new Map<string, readonly number[]>();
  readonly #namespaces: ReadonlyMap<string, PodLabels>;

  constructor(workloads: readonly WorkloadManifest[], read: ObjectReader) {
    this.workloads = workloads;
    const namespaces = read("Namespace", z.object({ metadata: LABELED_METADATA }));
    this.#namespaces = new Map(namespaces.map(({ metadata }) => [metadata.name, metadata.labels]));
    workloads.forEach((workload, id) => {
      const { metadata } = workload;
      const labels = ["", ...Object.entries(podLabelsOf(workload)).map(([key, value]) => `${key}=${value}`)];
      for (const scope of [
        ALL_NAMESPACES,
        namespaceOf(metadata),
        ...(metadata.namespace ? [] : [NO_NAMESPACE]),
      ])
        for (const entry of labels.map((label) => `${scope} ${label}`))
          if (this.#entries.get(entry)?.push(id) === undefined) this.#entries.set(entry, [id]);
    });
  }

  get hasNamespaces(): boolean {
    return this.#namespaces.size > 0;
  }

  /**
   * Returns the positions of the workloads whose pod labels meet `requirements`. `scopes` lists the
   * namespaces to search, and `namespaces` is an optional selector on namespace labels.
   */
  matching(
    requirements: readonly LabelRequirement[],
    scopes: readonly string[],
    namespaces?: PodSelector,
  ): readonly number[] {
    const question = JSON.stringify([requirements, scopes, namespaces]);
    return this.#answers.getOrInsertComputed(question, () => {
      const lookups = requirements.flatMap(({ key, operator, values }) =>
        operator === "In" ? [values.map((value) => `${key}=${value}`)] : [],
      );
      const [shortest] = [[""], ...lookups]
        .map((labels) =>
          scopes.flatMap((scope) => labels.map((label) => this.#entries.get(`${scope} ${label}`) ?? [])),
        )
        .sort((a, b) => sumBy(a, ({ length }) => length) - sumBy(b, ({ length }) => length));
      const ofNamespace = namespaces === undefined ? [] : labelRequirementsOf(namespaces);
      return [...new Set(shortest.flat())]
        .sort((a, b) => a - b)
        .filter((id) => {
          const name = namespaceOf(this.workloads[id].metadata);
          const labels = { "kubernetes.io/metadata.name": name, ...this.#namespaces.get(name) };
          return (
            meetsLabelRequirements(requirements, podLabelsOf(this.workloads[id])) &&
            meetsLabelRequirements(ofNamespace, labels)
          );
        });
    });
  }

  /**
   * Returns the positions of the workloads that an object's `selector` matches. Namespaces match as in
   * `createObjectFinder`.
   */
  selectedBy({ metadata }: NamedObject, selector: PodSelector | undefined): readonly number[] {
    if (selector === undefined) return [];
    const requirements = labelRequirementsOf(selector);
    const same = this.matching(requirements, [namespaceOf(metadata)]);
    return same.length > 0
      ? same
      : this.matching(requirements, [metadata.namespace ? NO_NAMESPACE : ALL_NAMESPACES]);
  }
}
