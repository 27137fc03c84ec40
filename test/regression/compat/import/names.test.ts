/**
 * Users' scenarios overlay the names that `import` writes, so those names never change. Each folder in 0.2.0/ has made-up
 * exports and the estate that release 0.2.0 wrote from them. Never rewrite these estates with a later version.
 */
import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { importEstate } from "../../../../src/import/import.ts";
import { allComponentNames } from "../../../../src/model/parts.ts";
import { compile, loadScenario, parseScenario } from "../../../../src/scenario/index.ts";
import { mapValues } from "../../../../src/scenario/paths.ts";
import { quorate } from "../../../end-to-end/quorate.ts";
import { simulate, totals } from "../../../support/simulate.ts";
import { useTemporaryFolder } from "../../../support/temporary-folder.ts";

const FIXTURES = fileURLToPath(new URL("0.2.0", import.meta.url));
const inFolder = useTemporaryFolder();

function exportsIn(folder: string): string[] {
  return readdirSync(join(folder, "exports")).map((file) => join(folder, "exports", file));
}

/** Returns the names of each cluster's groups, and of every host, instance, domain, quorum and service. */
function namesIn(estate: string) {
  const resolved = parseScenario(estate, "estate.yaml");
  return {
    groups: mapValues(resolved.scenario.clusters, ({ hosts, instances = {} }) => ({
      hosts: Object.keys(hosts).sort(),
      instances: Object.keys(instances).sort(),
    })),
    parts: allComponentNames(compile(resolved)).toSorted(),
  };
}

test.each([
  ...readdirSync(FIXTURES).map((folder) => [folder, "estate.yaml"]),
  ["rvtools-govc-nodes-places", "estate-anonymous.yaml"],
])("an import of %s has the names of the %s that 0.2.0 wrote", async (folder, file) => {
  const { text } = await importEstate(exportsIn(join(FIXTURES, folder)), file.includes("anonymous"));
  expect(namesIn(text)).toEqual(namesIn(readFileSync(join(FIXTURES, folder, file), "utf8")));
});

/** Appends VMs in 20 different sizes to an export, which makes more groups than 0.2.0 accepted. */
function grow(file: string): void {
  const text = readFileSync(file, "utf8");
  const cells = text.split("\n")[1].split(",");
  const rows = [1, 2, 4, 8].flatMap((cpu) =>
    [1, 2, 4, 8, 16].map((gib) =>
      [`new-${cpu}-${gib}`, `vm-${cpu}-${gib}-new`, cells[2], cpu, gib * 1024, ...cells.slice(5)].join(),
    ),
  );
  writeFileSync(file, `${text}${rows.join("\n")}\n`);
}

test.each([
  ["the same exports", false],
  ["exports with many more groups", true],
])("an overlay written for 0.2.0 runs after a re-import of %s", async (_, hasGrown) => {
  cpSync(join(FIXTURES, "rvtools"), inFolder(), { recursive: true });
  const overlay = readFileSync(inFolder("scenario.yaml"), "utf8");
  if (hasGrown) grow(inFolder("exports", "RVTools_tabvInfo.csv"));
  const smallRun = ["--method", "plain", "-n", "2", "-q", "-w", "1"];

  const imported = await quorate(["import", ...exportsIn(inFolder()), ...smallRun], inFolder());
  expect(imported).toMatchObject({ code: 0, stderr: "" });
  // The header that 0.2.0 wrote is recognized, and the old file is compared under the user's scenario.
  // Without growth, demand now varies, and VMs start on their exported hosts. Nothing else has changed.
  const [changes] = imported.stdout.split("\n\n");
  expect(changes).toMatch(/^Changes since the last import/);
  const others = changes
    .split("\n")
    .filter((line) => /^ +- /.test(line) && !/demand changed|placed as in/.test(line));
  expect(others.length > 0).toBe(hasGrown);
  expect(imported.stdout).not.toContain("is not valid");
  expect(readFileSync(inFolder("scenario.yaml"), "utf8")).toBe(overlay);
  expect(await quorate(["run", "scenario.yaml", ...smallRun], inFolder())).toMatchObject({ code: 0 });

  // The script breaks both database VMs for two hours.
  const model = compile(await loadScenario(inFolder("scenario.yaml")));
  const simulated = simulate(model, 1);
  const downtimes = model.services.map(({ name }, service) => [
    name,
    totals(simulated, "downtime_s", service)[0],
  ]);
  expect(Object.fromEntries(downtimes)).toEqual({
    "prod-cluster-01-vms": 7200,
    database: 7200,
    lab: 0,
    "management-plane": 0,
  });
});

test("starting hosts that an earlier estate lacks fail the check for drift once", async () => {
  // Both VMs have local disks on esx1. Drawn placements would put them on two hosts.
  writeFileSync(
    inFolder("vHost.csv"),
    "Host,Cluster,# Cores,# Memory\nesx1,prod,32,262144\nesx2,prod,32,262144\n",
  );
  writeFileSync(inFolder("vDatastore.csv"), "Name,Type,# Hosts\ndisk,VMFS,1\n");
  const rows = ["a", "b"].map((vm) => `${vm},poweredOn,2,8192,[disk] ${vm}.vmx,prod,esx1\n`);
  writeFileSync(inFolder("vInfo.csv"), `VM,Powerstate,CPUs,Memory,Path,Cluster,Host\n${rows.join("")}`);
  const run = () =>
    quorate("import vInfo.csv vHost.csv vDatastore.csv --method plain -n 200 -q".split(" "), inFolder());
  await run();
  writeFileSync(inFolder("scenario.yaml"), "include: estate.yaml\nservices: {pair: {needs: 1 of vm-2x8}}\n");
  writeFileSync(
    inFolder("estate.yaml"),
    readFileSync(inFolder("estate.yaml"), "utf8").replace(", in: {esx1: 2}", ""),
  );
  expect(await run()).toMatchObject({
    code: 99,
    stdout: expect.stringMatching(/1 VM group placed as in the exports.*pair: \+/s),
  });
  expect((await run()).code).toBe(0);
});
