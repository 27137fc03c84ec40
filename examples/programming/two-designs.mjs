// Compares two designs and prints which is better, and whether the difference is statistically significant.
//   node examples/programming/two-designs.mjs
import { fileURLToPath } from "node:url";
import { compare, loadScenario } from "quorate";

const load = (name) => loadScenario(fileURLToPath(new URL(`../../scenarios/${name}.yaml`, import.meta.url)));
const designs = [load("domains-two-to-three"), load("domains-two-and-witness")];
const { conclusions, differences } = await compare(designs, { replications: 30 });

for (const { service, sentences } of conclusions) console.log(`${service}: ${sentences.join(" ")}`);
for (const { service, metric, variant, than, estimate, variance_saved } of differences) {
  const saved = `variance reduction ${Math.round(100 * variance_saved)} %`;
  console.log(`${service} ${metric}: ${variant} minus ${than} = ${estimate.toPrecision(3)} (${saved})`);
}
