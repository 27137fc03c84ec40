// Estimates the benefit of faster repairs by comparing variants of one scenario with common random numbers.
//   node examples/programming/what-if.mjs
import { compare, parseScenario } from "quorate";

const asItIs = parseScenario(`
clusters:
  site:
    platform: plain
    hosts: {host: {count: 3, failures: {hardware: {mtbf: 1000h, mttr: 20h}}}}
services:
  two-of-three: {needs: 2 of host}
`).with({ name: "repaired-in-20h" });
const faster = ["10h", "5h"].map((mttr) =>
  asItIs.with({ name: `repaired-in-${mttr}`, "clusters.site.hosts.host.failures.hardware.mttr": mttr }),
);
const { runs, conclusions } = await compare([asItIs, ...faster], { replications: 30 });

for (const { run, services } of runs) {
  const minutes = services[0].metrics.downtime_per_year.estimate / 60;
  console.log(`${run.scenario.name}: ${minutes.toFixed(0)} min of downtime per year`);
}
console.log(conclusions[0].sentences.join(" "));
