/** Which hosts the failure of a domain with an effect reaches, and when. The expected hosts follow from the dependency graph. */
import { describe, expect, it } from "vitest";
import { History } from "./history.ts";
import { failure, type Part, vsphere } from "./story.ts";

const HOUR = 3600;

/** Each effect that leaves hosts running, as it is written and as the engine calls it. */
const IMPAIRMENTS = [
  ["cut-off", "cut-off"],
  ["isolated", "isolate"],
  ["partitioned", "partition"],
  ["hanging", "stall"],
  ["unmanaged", "unmanage"],
  [{ slow: { cpu: "50%" } }, "slow"],
] as const;

interface Site {
  readonly domains: Part;
  readonly hosts: Part;
  readonly services?: Part;
}

/** What hosts suffer, as "minutes-after-1h host what", sorted; and the history. */
function play({ domains, hosts, services }: Site, script?: readonly Part[]) {
  const history = new History({
    horizon: "1d",
    domains,
    clusters: { prod: vsphere({ hosts }) },
    services,
    script,
  });
  const { events, engine } = history.simulation.context;
  const lines: string[] = [];
  const note = (host: number, what: string): void => {
    const name = history.model.hosts[host].name.replace("prod/", "");
    lines.push(`${(engine.queue.now - HOUR) / 60} ${name} ${what}`);
  };
  const { effectBegan, effectEnded, disksLost } = events;
  events.effectBegan = (host, effect) => {
    note(host, effect);
    effectBegan(host, effect);
  };
  events.effectEnded = (host, effect) => {
    note(host, `${effect} ends`);
    effectEnded(host, effect);
  };
  events.disksLost = (host) => {
    note(host, "destroyed");
    disksLost(host);
  };
  history.run();
  return { lines: lines.sort(), history };
}

const suffered = (site: Site, ...script: Part[]): string[] => play(site, script).lines;
const line = (fail: unknown, effect?: unknown, more: Part = {}): Part => ({
  at: "1h",
  for: "1h",
  fail,
  effect,
  ...more,
});
const span = (host: string, effect: string, from = 0, until = 60): string[] => [
  `${from} ${host} ${effect}`,
  `${until} ${host} ${effect} ends`,
];
const sorted = (...lines: (string | string[])[]): string[] => lines.flat().sort();

/** Two sites with an array each. `needs` is what the host in the second site needs. */
const metro = (needs = "1 of array-1 + array-2"): Site => ({
  domains: { site: { count: 2 }, array: { count: 2, in: "site", start: "15m" } },
  hosts: {
    a: { count: 1, in: "site-1", needs: "1 of array-1 + array-2" },
    b: { count: 1, in: "site-2", needs },
  },
});

const feeds: Site = {
  domains: { feed: { count: 2 }, battery: { lasts: "10m" } },
  hosts: {
    single: { count: 1, needs: "feed-1" },
    dual: { count: 1, needs: "1 of feed" },
    carried: { count: 1, needs: "1 of feed-1 + battery" },
  },
};

const nested: Site = {
  domains: { site: { count: 2 }, room: { count: 2, in: "site" }, rack: { count: 4, in: "room" } },
  hosts: { host: { count: 4, in: "rack" } },
};

describe.each(IMPAIRMENTS)("a scripted failure of a domain with the effect %j", (effect, suffers) => {
  it("spares the other site, which has an array of its own", () => {
    expect(suffered(metro(), line("site-1", effect))).toEqual(span("a-01", suffers));
  });

  it("reaches the hosts in the places inside it", () => {
    expect(suffered(nested, line("site-2", effect))).toEqual(
      sorted(span("host-03", suffers), span("host-04", suffers)),
    );
  });

  it("spares hosts with a second supply, and reaches those with a reserve when it has run out", () => {
    expect(suffered(feeds, line("feed-1", effect))).toEqual(
      sorted(span("single-01", suffers), span("carried-01", suffers, 10)),
    );
    expect(suffered(feeds, line("feed-1", effect, { for: "5m" }))).toEqual(span("single-01", suffers, 0, 5));
  });

  it("reaches a host with two supplies while the other one is impaired or down", () => {
    const dual = (...script: Part[]) => suffered(feeds, ...script).filter((text) => text.includes("dual"));
    const meanwhile = { at: "80m", for: "20m" };
    expect(dual(line("feed", effect))).toEqual(span("dual-01", suffers));
    expect(dual(line("feed-1", effect), line("feed-2", effect, meanwhile))).toEqual(
      span("dual-01", suffers, 20, 40),
    );
    expect(dual(line("feed-1", effect), line("feed-2", undefined, meanwhile))).toEqual(
      span("dual-01", suffers, 20, 40),
    );
  });

  it("takes an array from the other site only if the site cannot be reached", () => {
    const isUnreachable = suffers === "cut-off" || suffers === "partition";
    expect(suffered(metro("array-1"), line("site-1", effect))).toEqual(
      sorted(span("a-01", suffers), isUnreachable ? span("b-01", "stall") : []),
    );
  });

  it("takes the vote of a witness only if its place cannot be reached", () => {
    const site = {
      domains: { witness: {} },
      hosts: { host: { count: 2 } },
      services: { api: { quorum: { etcd: ["host", "witness"] } } },
    };
    const { history } = play(site, [line("witness", effect), line("host-01", undefined, { at: "80m" })]);
    const isUnreachable = suffers === "cut-off" || suffers === "partition";
    expect(history.since(HOUR, /without majority/)).toEqual(
      isUnreachable ? ["1200 etcd without majority"] : [],
    );
  });

  it("affects a host once if the line names it and its place", () => {
    expect(suffered(nested, line(["rack-1", "host-01"], effect))).toEqual(span("host-01", suffers));
  });
});

describe("a scripted failure of a domain with the effect down", () => {
  it.each(["site-1", "array-1", "array"])("is the ordinary failure of %s", (domain) => {
    const site = metro("array-1");
    expect(suffered(site, line(domain, "down"))).toEqual(suffered(site, line(domain)));
    expect(suffered(site, line(domain))).not.toEqual([]);
  });
});

describe.each([
  [
    "scripted",
    (site: Site, domain: string, duration: string) =>
      suffered(site, line(domain, "destroyed", { for: duration })),
  ],
  [
    "random",
    (site: Site, domain: string, duration: string) => {
      const fire = failure("1h", duration, { effect: "destroyed" });
      const domains = {
        ...site.domains,
        [domain]: { ...(site.domains[domain] as Part), failures: { fire } },
      };
      const isFirstFailure = (text: string) => Number.parseInt(text, 10) < 65;
      return play({ ...site, domains }).lines.filter(isFirstFailure);
    },
  ],
])("a %s failure that destroys a domain", (_, destroy) => {
  it("destroys the hosts in the place, and only cuts the power of a host elsewhere that it feeds", () => {
    const site = {
      domains: { "site-a": {}, "site-b": {}, rack: { in: "site-b" }, feed: { in: "site-b" } },
      hosts: {
        spared: { count: 1, in: "site-a" },
        fed: { count: 1, in: "site-a", needs: "feed" },
        inside: { count: 1, in: "rack" },
      },
    };
    expect(destroy(site, "site-b", "1h")).toEqual(
      sorted(span("fed-01", "down"), span("inside-01", "down"), "0 inside-01 destroyed"),
    );
  });

  const powered = {
    domains: { "feed-a": {}, "feed-b": {}, battery: { lasts: "10m" } },
    hosts: {
      dual: { count: 1, needs: "1 of feed-a + feed-b" },
      carried: { count: 1, needs: "1 of feed-a + battery" },
    },
  };

  it("destroys a host when its battery is empty, and spares one with a second feed", () => {
    expect(destroy(powered, "feed-a", "1h")).toEqual(
      sorted(span("carried-01", "down", 10), "10 carried-01 destroyed"),
    );
  });

  it("destroys nothing if the battery lasts", () => {
    expect(destroy(powered, "feed-a", "6m")).toEqual([]);
  });
});

describe("destruction", () => {
  it("spares the other site, which has an array of its own", () => {
    expect(suffered(metro(), line("site-1", "destroyed"))).toEqual(
      sorted(span("a-01", "down"), "0 a-01 destroyed"),
    );
  });

  it("does not follow from a later, ordinary loss of the second feed", () => {
    const lines = suffered(
      feeds,
      line("feed-2", "destroyed"),
      line("feed-1", undefined, { at: "80m", for: "20m" }),
    );
    expect(lines).toContain("20 dual-01 down");
    expect(lines.join()).not.toContain("destroyed");
  });

  it("reaches hosts that are already down", () => {
    const lines = suffered(nested, line("rack-1"), line("site-1", "destroyed", { at: "80m" }));
    expect(lines.filter((text) => text.includes("destroyed"))).toEqual([
      "20 host-01 destroyed",
      "20 host-02 destroyed",
    ]);
  });

  it("reaches the hosts of a domain that another failure sets off", () => {
    const fire = { chance: "100%", when: "cooling", effect: "destroyed", repair: "1h" };
    const site = {
      domains: { cooling: {}, "room-a": {}, "room-b": { failures: { fire } } },
      hosts: { inside: { count: 1, in: "room-b" }, spared: { count: 3, in: "room-a" } },
    };
    expect(suffered(site, line("cooling"))).toEqual(
      sorted(span("inside-01", "down"), "0 inside-01 destroyed"),
    );
  });

  it("with a share in the script is drawn once for each host", () => {
    const site = { domains: { feed: { count: 2 } }, hosts: { host: { count: 400, needs: "feed" } } };
    const lines = suffered(site, line("feed", { "75%": "down", "25%": "destroyed" }));
    // Binomial: a mean of 100 and a standard deviation of 8.7. Two draws for each host would give 175.
    expect(Math.abs(lines.filter((text) => text.includes("destroyed")).length - 100)).toBeLessThan(30);
  });
});
