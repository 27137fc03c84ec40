/** `quorate field-data`: the field data there are, and what one of them says and gives. */
import type { Command } from "commander";
import { legacyJson } from "../compat/cli/index.ts";
import { jsonText } from "../report/json/text.ts";
import { appearanceOf } from "../report/terminal/appearance.ts";
import { UsageError } from "../usage-error.ts";

export function register(program: Command): void {
  program
    .command("field-data")
    .description("list published field data, or print one: what it says, where from, its failure processes")
    .argument("[name]", "field data")
    .option("--json", "print JSON")
    .addHelpText("after", HELP)
    .action(fieldData);
}

const HELP = `
In a scenario, for hosts, or for domains of a kind the data has:
  failures: lanl-2005
  failures: {from: lanl-2005, psu: {afr: 1%, repair: 4h}, node: {by: vendor}}`;

async function fieldData(name: string | undefined, { json = false }: { json?: boolean }): Promise<void> {
  const { FIELD_DATA } = await import("../field-data/index.ts");
  const { fieldDataSummary, fieldDataText } = await import("../report/terminal/field-data.ts");
  const { withLevelNames, withLevels } = await legacyJson();
  const look = appearanceOf(process.stdout);
  if (name === undefined) {
    const list = FIELD_DATA.map((data) => ({
      name: data.name,
      title: data.title,
      kinds: Object.keys(data.kinds),
    }));
    const text = FIELD_DATA.flatMap((data) => fieldDataSummary(data, look)).join("\n");
    process.stdout.write(json ? jsonText({ version: 1, fieldData: list.map(withLevelNames) }) : `${text}\n`);
    return;
  }
  const data = FIELD_DATA.find((known) => known.name === name);
  if (data === undefined) {
    const { suggestion } = await import("../text/nearest.ts");
    const names = FIELD_DATA.map((known) => known.name);
    throw new UsageError(`there is no field data ${JSON.stringify(name)}; ${suggestion(name, names)}`);
  }
  process.stdout.write(
    json ? jsonText({ version: 1, ...withLevels(data) }) : `${fieldDataText(data, look).join("\n")}\n`,
  );
}
