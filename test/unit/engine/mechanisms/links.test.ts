import { describe, expect, it } from "vitest";
import { HostNetworkLinks } from "../../../../src/engine/mechanisms/links.ts";
import { TinySimulation, tinyModel } from "./tiny-model.ts";

function linksOf(...hosts: Parameters<typeof tinyModel>[0]["hosts"]) {
  const simulation = new TinySimulation(tinyModel({ hosts, groups: [] }));
  const links = new HostNetworkLinks(simulation.context);
  simulation.seal([]);
  return links;
}

describe("a link", () => {
  it("is shared equally by the flows at its host", () => {
    const links = linksOf({ bandwidth: 12 });
    expect(links.share(0)).toBe(12);
    links.join(0);
    expect(links.share(0)).toBe(12);
    links.join(0);
    links.join(0);
    expect(links.share(0)).toBe(4);
    links.leave(0);
    expect(links.share(0)).toBe(6);
    expect(links.capacity(0)).toBe(12);
  });

  it("without a bandwidth limit gives each flow an infinite share", () => {
    const links = linksOf({ bandwidth: 0 });
    links.join(0);
    links.join(0);
    expect(links.share(0)).toBe(Infinity);
  });
});

describe("a flow between two hosts", () => {
  it("is added to or removed from both links before subscribers are notified", () => {
    const links = linksOf({ bandwidth: 12 }, { bandwidth: 20 });
    const notifications: number[][] = [];
    links.subscribe((host) => notifications.push([host, links.share(0), links.share(1)]));
    links.join(0);
    links.connect(0, 1);
    links.connect(1, 0);
    links.disconnect(0, 1);
    expect(notifications).toEqual([
      [0, 12, 20],
      [0, 6, 20],
      [1, 6, 20],
      [1, 4, 10],
      [0, 4, 10],
      [0, 6, 20],
      [1, 6, 20],
    ]);
  });
});
