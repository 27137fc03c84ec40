/** The dependencies on the links between sites. Each linked pair of sites has one node, its connection. */
import type { Model } from "../../model.ts";
import { SiteIndex } from "../site-index.ts";
import { allOf, atLeast, type Dependency } from "./dependency.ts";
import type { NodeNumbering } from "./nodes.ts";

export class SiteConnections extends SiteIndex {
  /** The dependency of each connection on its links. */
  readonly links: readonly Dependency[];
  /** The node of each linked pair. */
  private readonly nodes: readonly number[];

  constructor(model: Model, nodes: NodeNumbering) {
    super(model);
    this.nodes = this.pairs.map(() => nodes.add());
    this.links = this.pairs.map(({ links }, pair) => ({
      kind: "links",
      ...atLeast(
        this.nodes[pair],
        1,
        links.map((link) => nodes.firstDomain + link),
      ),
    }));
  }

  /** Returns the dependency of `owner` on the connections from the sites `from` to the sites `to`, if any. */
  between(owner: number, from: ReadonlySet<number>, to = from): Dependency[] {
    const members = this.pairsBetween(from, to).map((pair) => this.nodes[pair]);
    return members.length === 0 ? [] : [{ kind: "connection", ...allOf(owner, members) }];
  }
}
