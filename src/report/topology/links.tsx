/** Draws the links between sites, each as a line between the names of the two sites that it joins. */
import type { Model } from "../../model/model.ts";
import { isComponentServing } from "../../model/moment.ts";
import type { DependencyBar } from "./boxes.ts";
import { ComponentView, type TopologyViewState } from "./part.tsx";

export function isInterSiteLink({ domains }: Model, bar: DependencyBar): boolean {
  return bar.domains.every((domain) => domains[domain].between !== undefined);
}

/**
 * Draws the links between sites. Each entry of `links` holds the parallel links between one pair of sites.
 */
export function InterSiteLinks({
  view,
  links,
}: {
  readonly view: TopologyViewState;
  readonly links: readonly DependencyBar[];
}) {
  const { model, parts } = view.plan;
  if (links.length === 0) return null;
  const isUp = (domain: number): boolean => isComponentServing(view.moment, parts.firstDomain + domain);
  return (
    <div class="links">
      {links.map(({ domains }) => {
        const [from, to] = (model.domains[domains[0]].between ?? []).map((site) => (
          <span key={site} class={isUp(site) ? "end" : "end down"} title={model.domains[site].name}>
            {model.domains[site].name}
          </span>
        ));
        return (
          <div key={domains[0]} class={domains.some(isUp) ? "site-link" : "site-link cut"}>
            {from}
            <div>
              {domains.map((domain) => (
                <ComponentView key={domain} view={view} part={parts.firstDomain + domain} kind="bar" />
              ))}
            </div>
            {to}
          </div>
        );
      })}
    </div>
  );
}
