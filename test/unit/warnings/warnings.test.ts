/**
 * A valid scenario that is probably not what the user meant gets a warning at its line, and a deliberate one
 * gets none.
 */
import { describe, expect, test } from "vitest";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { clusterCapacityAndDemand, impactsOfLosingLargestHost } from "../../../src/warnings/capacity.ts";
import { scenarioWarnings } from "../../../src/warnings/warnings.ts";

/**
 * Warning codes that almost any small site triggers. They are ignored here, and tested in plausible.test.ts.
 */
const IGNORED_CODES = ["no-failure-domains", "no-failover-memory"];

function warningsIn(text: string, files: Readonly<Record<string, string>> = {}): string[] {
  const resolved = parseScenario(text, "s.yaml", {}, files);
  return scenarioWarnings(resolved, compile(resolved))
    .filter(({ code }) => !IGNORED_CODES.includes(code))
    .map(({ line, path, message }) => `${line} ${path}: ${message}`);
}

/** Returns a scenario with `vms` VMs of 10 GB each. `SIZE` in `hosts` stands for 10 cores and 100 GB. */
function site(platform: string, hosts: string, vms: number, domains = "") {
  const size = "cpu: 10, memory: 100GB, reserved: {cpu: 0, memory: 0B}";
  return `
domains: {${domains}}
clusters:
  c:
    platform: ${platform}
    hosts: {${hosts.replaceAll("SIZE", size)}}
    instances: {vm: {count: ${vms}, cpu: 1, memory: 10GB}}
services: {s: {needs: all of vm}}
`;
}

describe("the capacity check", () => {
  test("warns that only 27 of 40 VMs fit when KubeVirt's control plane takes three of six hosts", () => {
    // With its overhead of 0.3 GB, a VM of 10 GB fits nine times on a host of 100 GB.
    expect(warningsIn(site("kubevirt", "n: {count: 6, SIZE}", 40))).toEqual([
      expect.stringMatching(
        /^6 clusters.c.hosts: The kubevirt control plane reserves c\/n-01, n-03 and n-05 by default,/,
      ),
      expect.stringMatching(/^7 clusters.c.instances.vm: No host has capacity for 13 of 40 instances of vm/),
    ]);
  });

  test("does not warn if the controllers are named explicitly and all VMs fit", () => {
    expect(warningsIn(site("kubevirt", "n: {count: 3, SIZE}, controllers: {count: 3, SIZE}", 27))).toEqual(
      [],
    );
  });

  test("warns that 28 VMs and a 21 GB vCenter request 1.5 times the memory, which vSphere allows", () => {
    const warnings = warningsIn(site("vsphere", "n: {count: 2, SIZE}", 28));
    expect(warnings).toEqual([
      expect.stringMatching(/^7 clusters.c.instances: The instances of c request 1.5 times the memory/),
      // The other host alone has 100 GB for the 60 % of 301 GB that are active.
      expect.stringMatching(/Without c\/n-0[12], .* 100 of the 181 GB of memory/),
    ]);
  });

  test("finds that 20 of 25 VMs fit after the largest host is lost", () => {
    const model = compile(
      parseScenario(site("nutanix", "n: {count: 2, SIZE}, m: {cpu: 20, memory: 200GB}", 25), "s.yaml"),
    );
    const [cluster] = model.clusters;
    expect(clusterCapacityAndDemand(model, cluster)).toMatchObject({
      hosts: 3,
      asked_vcpus: 25,
      asked_memory_bytes: 250e9,
    });
    expect(impactsOfLosingLargestHost(model)[0]).toMatchObject({ host: "m-01", homeless: 5 });
  });

  test("uses the capacity reserved for failover for the VMs of a lost host", () => {
    const text = site("nutanix", "n: {count: 3, SIZE}", 18).replace("    hosts:", "    spare: 1\n    hosts:");
    const model = compile(parseScenario(text, "s.yaml"));
    expect(impactsOfLosingLargestHost(model)[0]).toMatchObject({ host: "n-01", homeless: 0 });
  });
});

describe("a warning about a setting without effect is given", () => {
  const hosts = "n: {count: 2, SIZE, in: rack}";

  test("for a domain that nothing is in or depends on", () => {
    const idle = warningsIn(site("plain", hosts, 1, "rack: {count: 2}, ups: {}, feed: {count: 2}"));
    expect(idle).toEqual([
      expect.stringMatching(/^2 domains.ups: Nothing is in ups/),
      expect.stringMatching(/^2 domains.feed: Nothing is in feed/),
    ]);
    expect(warningsIn(site("plain", hosts, 1, "rack: {needs: 1 of feed + ups}, ups: {}, feed: {}"))).toEqual(
      [],
    );
  });

  test("for a domain that only the script refers to", () => {
    const text = `${site("plain", hosts, 1, "rack: {count: 2}, link: {}")}script: [{at: 1d, fail: link, for: 20m}]`;
    expect(warningsIn(text)).toEqual([expect.stringMatching(/^2 domains.link: Nothing is in link/)]);
  });

  test("for a failure whose trigger is repaired before the delay ends", () => {
    const text = (repair: string) =>
      site(
        "plain",
        "n: {count: 2, SIZE, in: rack, failures: {disk: {chance: 100%, when: batch, after: 0..7d, repair: 1d}}}",
        1,
        `rack: {}, batch: {failures: {bug: {mtbf: 10y, repair: ${repair}}}}`,
      );
    expect(warningsIn(text("1s"))).toEqual([expect.stringMatching(/^6 .*disk.when: batch recovers before/)]);
    expect(warningsIn(text("1d"))).toEqual([]);
  });
});

test("racks that may each use any of four feeds, or that need all feeds, get a warning", () => {
  const pairs = (needs: string, count: number) =>
    warningsIn(
      site(
        "plain",
        "n: {count: 4, SIZE, in: rack}",
        1,
        `rack: {count: ${count}, needs: ${needs}}, feed: {count: ${count}}, ups: {}`,
      ),
    ).filter((warning) => !warning.includes("ups"));
  expect(pairs("1 of feed + ups", 4)).toEqual([
    expect.stringMatching(
      /^2 domains.rack.needs: Each rack can use any of the 4 members .* feed: {per: rack}/,
    ),
  ]);
  expect(pairs("feed", 2)).toEqual([expect.stringMatching(/Each rack depends on all 2/)]);
  expect(pairs("1 of feed", 2)).toEqual([]);
});

test("replaying an outage log together with random failures gets a warning", () => {
  const files = { "o.csv": "host,down,up\nn-01,2025-02-01,2025-02-02\nn-02,2025-12-01,2025-12-02\n" };
  const played = (more: string) =>
    warningsIn(`${site("proxmox", "n: {count: 3, SIZE}", 1)}horizon: 30d\nscript: o.csv\n${more}`, files);
  expect(played("")).toEqual([expect.stringMatching(/^10 script: .*only: script/)]);
  expect(played("only: script")).toEqual([]);
});

test("the skipped rows of an outage log are counted in a warning", () => {
  const files = { "o.csv": "host,down,up\nn-01,2025-02-01,2025-12-02\n,2025-03-01,2025-03-02\n" };
  const text = `${site("proxmox", "n: {count: 3, SIZE}", 1)}horizon: 30d\nscript: o.csv\nonly: script`;
  expect(warningsIn(text, files)).toEqual([expect.stringMatching(/script: Skipped 1 row with no host/)]);
});

test("a quorum of two members gets a warning, unlike a quorum of one or three", () => {
  const voting = (count: number) =>
    warningsIn(
      site("plain", "n: {count: 3, SIZE}", count).replace("{needs: all of vm}", "{quorum: {galera: vm}}"),
    );
  expect(voting(2)).toEqual([expect.stringMatching(/^8 services.s.quorum: The quorum of s has two members/)]);
  expect([...voting(1), ...voting(3)]).toEqual([]);
});

test("a stretched cluster gets a warning if its replicas are separated only by the default of one per host", () => {
  const stretched = (storage: string, hosts = "n: {count: 4, SIZE, in: site}") =>
    warningsIn(
      site("vsphere", hosts, 2, "site: {count: 2}, link: {between: site}, office: {}").replace(
        "    hosts:",
        `    storage: {vsan: {${storage}}}\n    hosts:`,
      ),
    ).filter((warning) => !warning.includes("does not affect the results"));
  expect(stretched("witness: office")).toEqual([
    expect.stringMatching(/^6 clusters.c.storage: .*in one site\. .* apart: site\.$/),
  ]);
  const singleHost = "{count: 1, SIZE";
  for (const clear of [
    stretched("witness: office, apart: site"),
    stretched("witness: office, apart: host"),
    stretched("witness: 1"),
    // No warning is needed if each site has a single host, or if all hosts are in one site.
    stretched("witness: office", `a: ${singleHost}, in: site-1}, b: ${singleHost}, in: site-2}`),
    stretched("witness: office", "n: {count: 4, SIZE, in: site-1}"),
  ])
    expect(clear).toEqual([]);
});

test("a requirement whose amount is ambiguous gets a warning", () => {
  const needing = (needs: string) =>
    warningsIn(
      site("plain", "n: {count: 3, SIZE}", 4)
        .replace("instances: {", "instances: {other: {count: 2, cpu: 1, memory: 1GB}, ")
        .replace("{needs: all of vm}", `{needs: ${needs}}`),
    );
  expect(needing("vm")).toEqual([
    expect.stringMatching(/requires all 4 members.* 3 of vm; otherwise write all of vm/),
  ]);
  expect(needing("1 of vm + other")).toEqual([
    expect.stringMatching(/any 1 of the 6 members.*other-works: {needs: 80% of other}.*any of vm/),
  ]);
  for (const clear of ["all of vm", "any of vm + other", "3 of vm + other", "50% of vm + other"])
    expect(needing(clear)).toEqual([]);
});

test("explicit failover capacity gets a warning if no instance has a reservation", () => {
  const kept = (more: string) =>
    warningsIn(site("vsphere", "n: {count: 3, SIZE}", 3).replace("    hosts:", `    ${more}\n    hosts:`));
  expect(kept("spare: 1")).toEqual([expect.stringMatching(/^6 clusters.c.spare: .*overcommit: {memory: 1}/)]);
  // One spare host is the default, which gets no warning because the user did not ask for it.
  expect(kept("management: none")).toEqual([]);
  expect(kept("spare: 1\n    overcommit: {memory: 1}")).toEqual([]);
});

test("a wear-out failure gets a warning if the simulated period is too early to show its long-run rate", () => {
  const worn = (lifetime: string, more = "") =>
    warningsIn(
      `${site("plain", `n: {count: 3, SIZE, failures: {wear: {lifetime: ${lifetime}, repair: 1d}}}`, 1)}${more}`,
    ).filter((warning) => warning.includes("starts new"));
  const weibull = "{weibull: {shape: 2, mean: 3y}}";
  // 1 - exp(-(gamma(1.5) / 3)^2) = 8 % fail in the first year, compared with 33 % per year in the long run.
  const isNew = "initialState: new\n";
  expect(worn(weibull, isNew)).toEqual([expect.stringMatching(/^6 .*wear.lifetime: n starts new/)]);
  expect(worn(weibull)).toEqual([]);
  expect(worn(weibull, `${isNew}horizon: 10y`)).toEqual([]);
  expect(worn(weibull, `${isNew}horizon: 2y\nwarmUp: 1y`)).toEqual([]);
  expect(worn("{exponential: 3y}", isNew)).toEqual([]);
});
