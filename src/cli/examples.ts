/** The examples that `--help` prints, and the location of the documentation. */
import type { Command } from "commander";
import { packagePath } from "../package-path.ts";

/**
 * The example shell commands, keyed by command name ("quorate" is the program itself). Each command's
 * examples work in order in an empty folder. They use distinct file names, so that a user can try all of them
 * in one folder.
 */
const EXAMPLES: Readonly<Record<string, string>> = {
  advise: `
  quorate init two-rooms.yaml --example tutorial
  quorate advise two-rooms.yaml --full`,
  backtest: `
  quorate init --sample backtest
  quorate backtest site.yaml tickets.csv --of hosts --replications 500
  quorate backtest site.yaml tickets.csv --from 2025-01-01 --until 2026-01-01 \\
    --of hosts --replications 500 --full`,
  calibrate: `
  quorate init --sample backtest
  quorate calibrate site.yaml tickets.csv --from 2025-01-01 --until 2026-01-01`,
  compare: `
  quorate init two.yaml --example domains-two
  quorate init three.yaml --example domains-three
  quorate compare two.yaml three.yaml --replications 40
  quorate init with-variants.yaml --example tutorial
  quorate compare with-variants.yaml --method plain --replications 200`,
  completion: `
  quorate completion bash > quorate.bash`,
  contingency: `
  quorate init racks.yaml --example opencenter-vsphere
  quorate contingency racks.yaml
  quorate contingency racks.yaml --of domains --size 1
  quorate contingency racks.yaml --of domains --sequential 1h --json`,
  convert: `
  quorate init --sample convert
  quorate convert old.yaml > new.yaml`,
  explain: `
  quorate init harvester.yaml --example harvester-three-nodes
  quorate explain harvester.yaml`,
  export: `
  quorate init laptop.yaml --example kind-laptop
  quorate run laptop.yaml
  quorate export results/laptop-1 --format parquet
  quorate export results/laptop-1 --format csv --tables metrics,outages
  quorate export results/laptop-1 --format json --out notebook/data`,
  "field-data": `
  quorate field-data
  quorate field-data google-cluster-year`,
  fit: `
  quorate init --sample fit
  quorate fit synthetic-outages.csv
  quorate fit synthetic-outages.csv --start down_at --end up_at --part host
  quorate fit disks.csv --column ttf --unit h --censored running
  quorate init --sample backtest
  quorate fit tickets.csv --zone CET --scenario site.yaml --from 2025-01-01`,
  import: `
  quorate init --sample import
  quorate import rvtools.xlsx
  quorate import rvtools.xlsx nodes.json places.csv -o joined/scenario.yaml
  quorate import rvtools.xlsx --anonymous -o anonymous/scenario.yaml`,
  init: `
  quorate init my-vsphere.yaml --platform vsphere
  quorate init --platform openstack
  quorate init - --platform kind
  quorate init --example
  quorate init my-copy.yaml --example opencenter-vsphere
  quorate init --sample import`,
  platforms: `
  quorate platforms
  quorate platforms vsphere
  quorate platforms vsphere --json`,
  play: `
  quorate init prod.yaml --example opencenter-vsphere
  quorate play prod.yaml
  quorate play prod.yaml -k 5 --at 178d -o prod.html
  quorate run prod.yaml --replications 30
  quorate play results/prod-1`,
  quorate: `
  quorate init my-site.yaml --platform vsphere
  quorate run my-site.yaml`,
  replay: `
  quorate init vsphere.yaml --example opencenter-vsphere
  quorate replay vsphere.yaml --replication 17
  quorate run vsphere.yaml --replications 30
  quorate replay results/vsphere-1 --worst kubernetes-api
  quorate replay results/vsphere-1 -k 17 --part prod/host-03 --all`,
  report: `
  quorate init trace.yaml --example trace-bootstrap
  quorate run trace.yaml --no-report
  quorate report results/trace-1
  quorate report results/trace-1 --out availability.html`,
  resume: `
  quorate init repair.yaml --example textbook-machine-repair
  quorate run repair.yaml --replications 40 --shard 1/2 --out repair
  quorate resume repair
  quorate resume repair --replications 60
  quorate resume repair --precision 2%`,
  run: `
  quorate init reference.yaml --example opencenter-vsphere
  quorate run reference.yaml
  quorate run reference.yaml --precision 20% --seed 2
  quorate init --example textbook-two-of-three
  quorate init --example textbook-common-cause
  quorate run textbook-*.yaml --out side-by-side
  mkdir designs
  quorate init designs/repair.yaml --example textbook-machine-repair
  quorate init designs/standby.yaml --example standby-power
  quorate run designs --replications 40`,
  schema: `
  quorate schema > schema.json`,
  size: `
  quorate init today.yaml --platform vsphere
  quorate size today.yaml --platform proxmox --host-memory 768GiB --growth 20%`,
  sweep: `
  quorate init trio.yaml --example textbook-two-of-three
  quorate sweep trio.yaml --method plain -n 100 \\
    --set clusters.site.hosts.host.failures.failure.mttr=5h,10h,20h
  quorate sweep trio.yaml --method plain -n 100 --latin 8 \\
    --set clusters.site.hosts.host.count=3,4 \\
    --set clusters.site.hosts.host.failures.failure.mtbf=500h..2000h:log
  quorate sweep trio.yaml --select --method plain \\
    --set clusters.site.hosts.host.count=2,3,4`,
  validate: `
  quorate init nested.yaml --example nested-three-deep
  quorate validate nested.yaml`,
};

/** Appends the examples and the location of the documentation to the help of the program and its commands. */
export function addExamplesToHelp(program: Command): void {
  for (const command of [program, ...program.commands]) {
    const examples = EXAMPLES[command.name()];
    if (examples !== undefined) command.addHelpText("after", `\nExamples:${examples}`);
  }
  program.addHelpText("afterAll", `\nThe documentation (docs/) is in ${packagePath("docs")}`);
}
