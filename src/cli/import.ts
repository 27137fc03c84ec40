/** `quorate import`: from the files that people have to an estate, and a scenario that includes it. */
import { type Command, Option } from "commander";
import { METHOD } from "./options/run.ts";
import { parseDuration, parseReplications, parseSeed, parseWorkers } from "./options/values.ts";

export function register(program: Command): void {
  program
    .command("import")
    .description("write a scenario of your estate from RVTools, kubectl, OpenStack and others")
    .argument("<file...>", "exports, in any order")
    .option("-o, --out <file>", "your scenario; estate.yaml goes beside it", "scenario.yaml")
    .option("--anonymous", "numbers in place of all names")
    .addOption(
      new Option(
        "--tolerate <duration>",
        "downtime a year that changes since the last import may add to a service",
      )
        .argParser(parseDuration)
        .default(60, "1m"),
    )
    .option(
      "-n, --replications <number>",
      "histories to compare with the last import (default: until all services are known well)",
      parseReplications,
    )
    .addOption(METHOD)
    .option("-s, --seed <text>", "another seed gives other histories", parseSeed, "1")
    .option("-w, --workers <number>", "threads (default: one per core)", parseWorkers)
    .option("-q, --quiet", "no progress")
    .addHelpText("after", HELP)
    .action(async (files, options) =>
      (await import("./importing/import-files.ts")).importFiles(files, options),
    );
}

const HELP = `
Files are known by what is in them, and joined:
  RVTools     the workbook (.xlsx), or its CSV files
  govc        object.collect -json /DC/host/CLUSTER configurationEx
  Kubernetes  kubectl get nodes -o json, a file for each cluster
  KubeVirt    kubectl get vm,vmi -A -o json, also Harvester and OpenShift
  OpenStack   hypervisor, server, flavor, server group and aggregate list
              --long -f json
  Proxmox VE  pvesh get /cluster/resources --output-format json
  Nutanix     vms and hosts of API v4
  NetBox      devices, racks and power-feeds of its REST API
  places      a CSV file: host, site, room, rack, switches, feeds

estate.yaml is written anew each time. The scenario includes it, is written
once, and is yours. Importing again says what has changed, and simulates what
that costs. Exit codes: 0 done, 2 wrong input, 99 a service is surely down
longer than --tolerate allows or one host or rack can newly take down a quorum,
130 interrupted.`;
