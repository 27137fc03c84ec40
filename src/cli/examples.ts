/** The examples that `--help` prints. */
import type { Command } from "commander";

/** Shell lines by the name of the command; "quorate" is the program itself. */
const EXAMPLES: Readonly<Record<string, string>> = {
  backtest: `
  quorate backtest examples/backtest/site.yaml examples/backtest/tickets.csv
  quorate backtest my-site.yaml up.json
  quorate backtest my-site.yaml jira.csv --from 2025-01-01 --until 2026-01-01
  quorate backtest my-site.yaml incidents.json --name API=kubernetes-api`,
  compare: `
  quorate compare two-rooms.yaml three-rooms.yaml
  quorate compare one-file-with-variants.yaml --replications 2000`,
  completion: `
  quorate completion bash > quorate.bash`,
  contingency: `
  quorate contingency scenarios/opencenter-vsphere.yaml
  quorate contingency scenarios/opencenter-vsphere.yaml --of domains --size 1
  quorate contingency my-scenario.yaml --sequential 1h --json`,
  convert: `
  quorate convert old.yaml > new.yaml`,
  explain: `
  quorate explain scenarios/opencenter-vsphere.yaml`,
  export: `
  quorate export results/opencenter-vsphere-1 --format parquet
  quorate export results/opencenter-vsphere-1 --format csv --tables metrics,outages
  quorate export results/opencenter-vsphere-1 --format json --out notebook/data`,
  "field-data": `
  quorate field-data
  quorate field-data google-cluster-year`,
  fit: `
  quorate fit examples/synthetic-outages.csv
  quorate fit tickets.csv --zone CET --scenario my-site.yaml --from 2023-01-01
  quorate fit outages.csv --start down_at --end up_at --part host
  quorate fit disks.csv --column ttf --unit h --censored running`,
  import: `
  quorate import rvtools.xlsx
  quorate import rvtools.xlsx nodes.json places.csv -o site/scenario.yaml
  quorate import openstack/*.json --anonymous`,
  init: `
  quorate init my-site.yaml --platform vsphere
  quorate init --platform openstack
  quorate init - --platform kind`,
  platforms: `
  quorate platforms
  quorate platforms vsphere
  quorate platforms vsphere --json`,
  play: `
  quorate play scenarios/opencenter-vsphere.yaml
  quorate play results/opencenter-vsphere-1
  quorate play scenarios/opencenter-vsphere.yaml -k 5 --at 178d -o site.html`,
  quorate: `
  quorate init my-site.yaml --platform vsphere
  quorate run my-site.yaml
  quorate compare my-site.yaml
  quorate platforms vsphere
  quorate field-data lanl-2005
  quorate <command> --help`,
  replay: `
  quorate replay scenarios/opencenter-vsphere.yaml --replication 17
  quorate replay results/opencenter-vsphere-1 --worst kubernetes-api
  quorate replay results/opencenter-vsphere-1 -k 17 --part prod/host-03 --all`,
  report: `
  quorate report results/opencenter-vsphere-1
  quorate report results/opencenter-vsphere-1 --out availability.html`,
  resume: `
  quorate resume results/opencenter-vsphere-1
  quorate resume results/opencenter-vsphere-1 --replications 10000
  quorate resume results/opencenter-vsphere-1 --precision 2%`,
  run: `
  quorate run scenarios/opencenter-vsphere.yaml
  quorate run scenarios/opencenter-vsphere.yaml --precision 20% --seed 2
  quorate run scenarios/textbook-*.yaml --out side-by-side`,
  schema: `
  quorate schema > schema.json`,
  sweep: `
  quorate sweep scenarios/textbook-two-of-three.yaml \\
    --set clusters.site.hosts.failures.failure.mttr=5h,10h,20h
  quorate sweep my-scenario.yaml --set clusters.prod.hosts.esx.count=8,12,16 \\
    --set clusters.prod.hosts.esx.failures.crash.mtbf=1y..10y:log --latin 50
  quorate sweep my-scenario.yaml --select \\
    --set clusters.prod.hosts.esx.count=8,12,16`,
  validate: `
  quorate validate scenarios/opencenter-vsphere.yaml`,
};

/** Appends the examples to the help of the program and of each of its commands. */
export function addExamples(program: Command): void {
  for (const command of [program, ...program.commands]) {
    const examples = EXAMPLES[command.name()];
    if (examples !== undefined) command.addHelpText("after", `\nExamples:${examples}`);
  }
}
