/** Tests importing files that are invalid, unusual or malicious. */
import { describe, expect, test } from "vitest";
import { list, node } from "../../../bench/inputs/site.ts";
import { partsOf, workbook, zip } from "../../../bench/inputs/workbook.ts";
import { ciTest } from "../../support/cases.ts";
import { totalsOf, useImport } from "./imported.ts";

const { imported, refusal, inFolder, write } = useImport();

const SHEET = "xl/worksheets/sheet1.xml";
const text = (value: string, at = "") => `<c ${at && `r="${at}"`} t="inlineStr"><is><t>${value}</t></is></c>`;
const HEADER = `<row>${["VM", "CPUs", "Memory", "Host"].map((heading) => text(heading)).join("")}</row>`;
const vm = (name = text("web"), cpu = "<c><v>2</v></c>") =>
  `<row>${name}${cpu}<c><v>4096</v></c>${text("esx1")}</row>`;
const SINGLE_VM = { "vm-2x4": { count: 1, cpu: 2 } };

describe("the workbook reader", () => {
  const read = async (bytes: Buffer) => {
    const { at, text } = await imported({ "a.xlsx": bytes });
    expect(at("clusters.standalone-esx1.instances")).toMatchObject(SINGLE_VM);
    return text;
  };

  test("handles rich text runs, entities, namespace prefixes and cells without a reference", async () => {
    const name =
      '<c t="inlineStr"><is><r><t>R&amp;</t></r><r><t><![CDATA[D]]></t></r><rPh><t>no</t></rPh></is></c>';
    const parts = partsOf({ vInfo: HEADER + vm(name) });
    expect(await read(zip({ ...parts, [SHEET]: parts[SHEET].replace(/<(\/?)(?=\w)/g, "<$1x:") }))).toContain(
      "# R&D\n",
    );
  });

  test("uses the saved value of a formula, and follows no link, entity or macro", async () => {
    const [secret] = write({ "secret.xml": partsOf({ vHost: `<row>${text("hunter2")}</row>` })[SHEET] });
    const formula = `<c><f>WEBSERVICE("file://${secret}")+[1]x!A1</f><v>2</v></c>`;
    const parts = partsOf({ vInfo: HEADER + vm(text("&secret;"), formula), vHost: "" });
    const hostile = {
      ...parts,
      [SHEET]: `<!DOCTYPE worksheet SYSTEM "file://${secret}">${parts[SHEET]}`,
      "xl/_rels/workbook.xml.rels": parts["xl/_rels/workbook.xml.rels"].replace(
        'Target="worksheets/sheet2.xml"',
        `Target="${secret}" TargetMode="External"`,
      ),
      "xl/vbaProject.bin": "no part that is read",
    };
    expect(await read(zip(hostile))).toContain("# &secret;\n");
  });

  test("does not expand entities that would grow to gigabytes", async () => {
    const entities = Array.from(
      { length: 10 },
      (_, i) => `<!ENTITY e${i + 1} "${`&e${i};`.repeat(10)}">`,
    ).join("");
    const parts = partsOf({ vInfo: HEADER + vm(text("&e10;")) });
    expect(
      await read(zip({ ...parts, [SHEET]: `<!DOCTYPE worksheet [${entities}]>${parts[SHEET]}` })),
    ).toContain("# &e10;\n");
  });

  test("ignores stray cells in and beyond the last row and column", async () => {
    const far = Array.from(
      { length: 2000 },
      (_, i) => `<row r="${1_046_577 + i}">${text("x", `XFD${1_046_577 + i}`)}</row>`,
    );
    const beyond = `<row r="99999999999">${text("x", "ZZZZZZ99999999999")}</row>`;
    const { at } = await imported({ "a.xlsx": workbook({ vInfo: HEADER + vm() + far.join("") + beyond }) });
    const plain = await imported({ "a.xlsx": workbook({ vInfo: HEADER + vm() }) });
    expect(at("clusters")).toEqual(plain.at("clusters"));
  });

  test("does not decompress a sheet that is not needed", async () => {
    await read(zip(partsOf({ vInfo: HEADER + vm(), vDisk: "" }), { "xl/worksheets/sheet2.xml": 4e9 }));
  });
});

ciTest("a zip bomb is rejected, whether or not it declares its true size", async () => {
  const parts = partsOf({ vInfo: HEADER + vm() + " ".repeat(20e6) });
  expect(await refusal({ "a.xlsx": zip(parts) })).toBe(
    "a.xlsx: cannot read the workbook: it expands to 20 MB, and the limit is 300 MB or 100 times the compressed size; export it as CSV files",
  );
  expect(await refusal({ "a.xlsx": zip(parts, { [SHEET]: 5000 }) })).toMatch(
    /^a.xlsx: cannot read the workbook: the file is corrupt/,
  );
});

test.each<[string, string | Buffer | object, RegExp]>([
  [
    "half of a workbook",
    workbook({ vInfo: HEADER + vm() }).subarray(0, 900),
    /^a: cannot read the workbook: the file is corrupt/,
  ],
  [
    "one whose XML ends early",
    zip({ ...partsOf({ vInfo: "" }), [SHEET]: "<worksheet><sheetData><row><c" }),
    /the file is corrupt/,
  ],
  ["another archive", zip({ "a.txt": "a" }), /is a ZIP archive but not an .xlsx workbook/],
  [
    "a workbook of something else",
    workbook({ Budget: [["item", "EUR"]] }),
    /^a: the file is neither an RVTools export nor a location table/,
  ],
  [
    "an .xls",
    Buffer.from("d0cf11e0a1b11ae1", "hex"),
    /^a: this is a legacy .xls file or a password-protected workbook/,
  ],
  ["a picture", Buffer.from("89504e470d0a1a0a00ff22", "hex"), /^a: the file is neither an RVTools export/],
  ["nothing", " \n", /^a: the file is empty$/],
  ["JSON that is cut off", '{"items": [\n{"kind": "Node"', /^a:2:16 the JSON is invalid or truncated/],
  ["pods", list([{ kind: "Pod" }]), /^a: the JSON lists no hosts, VMs, nodes or racks/],
  [
    "a node of a wrong size",
    list([node("n", {}, undefined, ["many", "1Gi"])]),
    /^a:15:18 items.0.status.capacity.cpu: expected a quantity such as 4, 500m or 16Gi$/,
  ],
  [
    "a node without a name",
    list([{ kind: "Node", metadata: {} }]),
    /^a:7:19 items.0.metadata.name: expected string, but it is missing$/,
  ],
  ["places alone", "host,rack\nesx1,a", /^a: the files contain only host locations/],
  ["an empty list", [], /^a: the files list no hosts/],
])("a file is rejected with a specific message if it is %s", async (_, content, message) => {
  expect(await refusal({ a: content })).toMatch(message);
});

test("imported names cannot inject lines or be mistaken for keywords of the scenario language", async () => {
  const names = [
    "none",
    "a/b|c",
    "x: {y}\nscript: secret.csv",
    "007",
    "true",
    "__proto__",
    "\u001b[2J",
    "esx1..esx9",
    "1 of a + b",
    "Größe",
    "日本",
    "rack-01",
    "rack 1",
  ];
  const vInfo = [
    ["VM", "CPUs", "Memory", "Host", "Cluster"],
    ...names.flatMap((name) => [
      [name, 1, 1024, name, name],
      [name, 1, 1024, `${name}!`, name],
    ]),
  ];
  const places = [["host", "room", "rack", "feed"], ...names.map((name) => [name, name, name, name])];
  const { model, text } = await imported({
    "a.xlsx": workbook({ vInfo }),
    "b.xlsx": workbook({ Sheet1: places }),
  });
  expect(totalsOf(model)).toMatchObject({ hosts: 2 * names.length, vms: 2 * names.length + 1 });
  expect(text).not.toMatch(/^script|[^\n\P{Cc}]/mu);
  expect(text).not.toContain(inFolder());
});
