/** Tests each check of Proxmox VE, of Ceph on its nodes, and of Nutanix alone. */
import { describe, expect, test } from "vitest";
import { whatif } from "../../../src/api/whatif.ts";
import { useImport } from "../../unit/import/imported.ts";
import { checksWith, expectAnswer } from "./support.ts";

const { write } = useImport();
const GIB = 2 ** 30;

describe("on Proxmox VE", () => {
  const guest = (vmid, node, more = {}) => ({
    ...{ type: "qemu", vmid, name: `vm${vmid}`, node: `pve${node}`, status: "running" },
    ...{ maxcpu: 4, maxmem: 16 * GIB, hastate: "started", ...more },
  });
  const storage = (name, node, more = {}) => ({
    ...{ type: "storage", storage: name, node: `pve${node}`, status: "available" },
    ...{ plugintype: "nfs", content: "images", shared: 1, ...more },
  });
  /** `osds` has the state of each OSD of each node, which is "up", "down" or "out". */
  const tree = (osds) => ({
    nodes: osds.flatMap((states, i) => [
      { id: -1 - i, name: `pve${i + 1}`, type: "host", children: states.map((_, n) => 10 * i + n) },
      ...states.map((state, n) => ({
        ...{ id: 10 * i + n, name: "osd", type: "osd" },
        ...{ status: state === "up" ? "up" : "down", reweight: state === "out" ? 0 : 1 },
      })),
    ]),
    stray: [],
  });
  function ask(
    { nodes = [{}, {}, {}], first, guests = [guest(101, 1, first)], plugintype = "nfs", storages, ...files },
    question,
  ) {
    const resources = [
      ...nodes.map((more, i) => ({
        ...{ type: "node", node: `pve${i + 1}`, status: "online" },
        ...{ maxcpu: 32, maxmem: 256 * GIB, ...more },
      })),
      ...guests,
      ...(storages ?? nodes.map((_, i) => storage("pool", i + 1, { plugintype }))),
    ];
    const others = Object.entries(files).map(([name, content]) => [`${name}.json`, content]);
    return whatif(
      write({ "resources.json": resources, ...Object.fromEntries(others) }),
      question ?? { drain: ["pve1"] },
    );
  }
  const ceph = (...osds) => ({ nodes: osds.map(() => ({})), plugintype: "rbd", tree: tree(osds) });
  const [UP, FIVE] = [["up", "up"], Array(5).fill({})];
  const together = {
    rules: [{ rule: "pair", type: "resource-affinity", affinity: "positive", resources: "vm:101,vm:102" }],
  };
  const large = (vmid, node) => guest(vmid, node, { maxmem: 100 * GIB, memhost: 100 * GIB });

  test.each([
    ["a lock", "unsafe", "vm101 is locked (backup)", { first: { lock: "backup" } }],
    ["a container", "unsafe", "It is a container, so the drain restarts it.", { first: { type: "lxc" } }],
    ["an HA error", "unknown", "vm101 has the HA state error", { first: { hastate: "error" } }],
    ["a new HA state", "unknown", 'The value "parked" in "hastate"', { first: { hastate: "parked" } }],
    ["a node that HA fences", "unknown", 'The value "fence"', { nodes: [{}, { hastate: "fence" }, {}] }],
    [
      "a new kind of rule",
      "unknown",
      'The value "loose"',
      { rules: [{ rule: "r", type: "resource-affinity", affinity: "loose", resources: "vm:101" }] },
    ],
    ["a paused guest", "unknown", "vm101 is in the state paused", { first: { status: "paused" } }],
    [
      "a guest without HA",
      "safe",
      "moves only the guests that HA manages",
      { first: { hastate: undefined } },
    ],
    [
      "a wide guest",
      "unsafe",
      "lack the 24 CPU threads",
      { nodes: [{}, { maxcpu: 16 }, { maxcpu: 16 }], first: { maxcpu: 24 } },
    ],
    ["two nodes", "unknown", "unless the cluster has a QDevice", { nodes: [{}, {}] }],
    [
      "one of three nodes offline",
      "unsafe",
      "The quorum of corosync stays down",
      { nodes: [{}, {}, { status: "offline" }] },
    ],
    [
      "one of five nodes offline",
      "safe",
      "",
      { nodes: FIVE.with(4, { status: "offline", maxcpu: 0, maxmem: 0 }) },
    ],
    [
      "full targets",
      "unsafe",
      "by real memory use",
      { nodes: [20, 250, 250].map((gib) => ({ mem: gib * GIB })) },
    ],
    [
      "its only storage unavailable on the targets",
      "unsafe",
      "lack the storage pool",
      { storages: [storage("pool", 1), storage("pool", 2, { status: "unknown" })] },
    ],
    [
      "one of two storages missing on the targets",
      "unknown",
      "unless the guest has no disk on that storage",
      { storages: [...[1, 2, 3].map((node) => storage("pool", node)), storage("fast", 1)] },
    ],
    [
      "a pair that fits on one node",
      "safe",
      "",
      { guests: [large(101, 1), large(102, 1), large(103, 2)], ...together },
    ],
    [
      "a pair that fits only apart",
      "unsafe",
      "under the rule pair, and no host can take them all",
      { guests: [large(101, 1), large(102, 1), large(103, 2), large(104, 3)], ...together },
    ],
    ["healthy OSDs", "safe", "", ceph(UP, UP, UP)],
    [
      "all OSDs of another node down",
      "unsafe",
      "its datastore cannot spare it",
      ceph(UP, UP, ["down", "down"]),
    ],
    ["one OSD of another node down", "unknown", "Ceph may stop its I/O", ceph(UP, UP, ["up", "down"])],
    ["one OSD of the same node down", "safe", "", ceph(["up", "down"], UP, UP)],
    ["an OSD that is out", "safe", "", ceph(UP, UP, ["up", "out"])],
    ["no OSD on the node", "safe", "", ceph([], UP, UP, UP, ["down"])],
    [
      "one of two monitors",
      "unsafe",
      "The quorum of Ceph's monitors is lost",
      { monitors: { fsid: "a", mons: [{ name: "pve1" }, { name: "pve2" }] } },
    ],
  ])("a drain with %s is %s", async (_, verdict, text, parts) => {
    expectAnswer(await ask(parts), verdict, text);
  });

  test("a container starts on a node with fewer CPU threads", async () => {
    const parts = { nodes: [{}, { maxcpu: 16 }, { maxcpu: 16 }], first: { type: "lxc", maxcpu: 32 } };
    expectAnswer(await ask(parts, { drain: ["pve1"], tolerate: 600 }), "safe");
  });

  describe("HA's choice of a node", () => {
    const huge = (vmid, node, more) => guest(vmid, node, { maxmem: 200 * GIB, memhost: 200 * GIB, ...more });
    const UNMANAGED = { hastate: undefined };
    const ranked = (nodes, more) => ({
      rule: "ranked",
      type: "node-affinity",
      resources: "vm:101",
      nodes,
      ...more,
    });
    const apart = { ...together.rules[0], affinity: "negative" };
    const FULL = "HA may move vm101 to pve2, which may lack the memory";

    test.each([
      ["the fewest guests", "", [huge(102, 2)], []],
      ["the fewest guests", FULL, [huge(102, 2), guest(103, 3), guest(104, 3)], []],
      ["the first name", FULL, [huge(102, 2), guest(103, 3)], []],
      ["the first name", "", [huge(102, 3), guest(103, 2)], []],
      ["the fewest HA guests", FULL, [huge(102, 2, UNMANAGED)], []],
      ["the fewest guests of any kind", FULL, [huge(102, 2), guest(103, 3, UNMANAGED)], []],
      ["its earlier choices", FULL, [huge(102, 2), guest(100, 1)], []],
      ["a priority", FULL, [huge(102, 2)], [ranked("pve1:3,pve2:2,pve3:1")]],
      ["a listed node", FULL, [huge(102, 2)], [ranked("pve1,pve2")]],
      ["a negative affinity", "", [huge(102, 2), guest(103, 3)], [apart]],
      [
        "a priority before an affinity",
        "HA may find no node for vm101",
        [guest(102, 2)],
        [apart, ranked("pve2:2,pve3:1")],
      ],
    ])("follows %s: %s", async (_, text, others, rules) => {
      const parts = { guests: [large(101, 1), ...others], rules };
      expectAnswer(await ask(parts), text ? "unknown" : "safe", text);
      expectAnswer(await ask(parts, { fail: ["pve1"], tolerate: 600 }), text ? "unknown" : "safe", text);
    });

    test("can fill the only node that has room for a later guest", async () => {
      const using = (vmid, node, gib) => guest(vmid, node, { maxmem: gib * GIB, memhost: gib * GIB });
      const guests = [using(101, 1, 70), using(102, 1, 110), using(103, 2, 100), using(104, 3, 150)];
      expectAnswer(await ask({ guests }), "unknown", "vm102 has nowhere to run");
    });

    test("ignores the width of a VM", async () => {
      const parts = { nodes: [{}, { maxcpu: 8 }, {}], first: { maxcpu: 24 } };
      expectAnswer(await ask(parts), "unknown", "to pve2, which lacks the 24 CPU threads");
      expectAnswer(await ask({ ...parts, first: { maxcpu: 24, ...UNMANAGED } }), "safe");
    });
  });

  test("two drains depend on which nodes have OSDs", async () => {
    const question = { drain: ["pve1", "pve2"] };
    expectAnswer(
      await ask({ nodes: FIVE, plugintype: "rbd" }, question),
      "unknown",
      "unless other hosts hold enough copies",
    );
    expectAnswer(await ask(ceph([], [], UP, UP, UP), question), "safe");
  });

  test("a failed storage stops all guests only if it is their only one", async () => {
    expectAnswer(await ask({}, { fail: ["pool"] }), "unsafe", "vm101 stays down");
    const storages = [1, 2, 3].flatMap((node) => [storage("pool", node), storage("fast", node)]);
    expectAnswer(await ask({ storages }, { fail: ["pool"] }), "unknown", "which guests have disks on pool");
  });
});

describe("on Nutanix", () => {
  function ask({ app, others = {} }, question = { drain: ["h1"] }) {
    const hosts = ["h1", "h2", "h3"].map((name, i) => ({
      ...{ extId: name, hostName: name, cluster: { uuid: "c1", name: "prod" } },
      ...{ numberOfCpuCores: 32, numberOfCpuThreads: 64, memorySizeBytes: 256 * GIB, ...(i > 0 && others) },
    }));
    const vm = {
      extId: "app",
      name: "app",
      cluster: { extId: "c1" },
      host: { extId: "h1" },
      powerState: "ON",
    };
    const vms = [{ ...vm, numSockets: 4, memorySizeBytes: 16 * GIB, ...app }];
    return whatif(write({ "hosts.json": { data: hosts }, "vms.json": { data: vms } }), question);
  }

  test.each([
    ["an agent VM", "safe", "app is an agent VM, and stays off with its host", { app: { isAgentVm: true } }],
    [
      "a VM that cannot migrate",
      "unsafe",
      "app cannot be live-migrated",
      { app: { isLiveMigrateCapable: false } },
    ],
    ["a paused VM", "unknown", "app is in the state PAUSED", { app: { powerState: "PAUSED" } }],
    ["a new GPU mode", "unknown", 'The value "$UNKNOWN"', { app: { gpus: [{ mode: "$UNKNOWN" }] } }],
    ["new targets", "unknown", 'The value "NEW_NODE"', { others: { nodeStatus: "NEW_NODE" } }],
    [
      "targets that take part in a failover",
      "unknown",
      'The value "HA_FAILOVER_TARGET"',
      { others: { hypervisor: { state: "HA_FAILOVER_TARGET" } } },
    ],
    ["CPU passthrough", "unsafe", "app uses CPU passthrough", { app: { isCpuPassthroughEnabled: true } }],
    ["a GPU", "unsafe", "app has a passthrough device", { app: { gpus: [{ mode: "PASSTHROUGH_COMPUTE" }] } }],
    [
      "a wide VM",
      "unsafe",
      "lack the 24 CPU threads",
      { app: { numSockets: 24 }, others: { numberOfCpuCores: 8, numberOfCpuThreads: 16 } },
    ],
    [
      "targets that enter maintenance",
      "unsafe",
      "only one host at a time",
      { others: { hypervisor: { state: "ENTERING_MAINTENANCE_MODE" } } },
    ],
    [
      "disconnected targets",
      "unsafe",
      "only one host at a time",
      { others: { hypervisor: { acropolisConnectionState: "DISCONNECTED" } } },
    ],
    ["a degraded host", "unknown", "h2 is degraded", { others: { isDegraded: true } }],
  ])("a drain with %s is %s", async (_, verdict, text, parts) => {
    expectAnswer(await ask(parts), verdict, text);
  });

  test("only the second of two drains is blocked", async () => {
    const answer = await ask({}, { drain: ["h1", "h2"] });
    expect([answer.drains.map(({ finishes }) => finishes), checksWith(answer, "failed")]).toEqual([
      [true, false],
      ["data-copies"],
    ]);
  });
});
