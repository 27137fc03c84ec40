/** Tests `quorate draw`, the deprecated command of 0.1.0 that renders a scenario as SVG. */
import { readFileSync, writeFileSync } from "node:fs";
import { Parser } from "saxen";
import { describe, expect, it } from "vitest";
import { quorate, REPOSITORY } from "../../../end-to-end/quorate.ts";
import { useFixtures } from "./release.ts";

const inFolder = useFixtures("0.1.0");

const call = (line: string) => quorate(line.split(" "), inFolder());

/** Returns the elements of `svg` with their attributes. Throws unless it is well-formed XML. */
function elementsOf(svg: string): Record<string, string>[] {
  const elements: Record<string, string>[] = [];
  const parser = new Parser();
  const fail = (error: Error) => {
    throw error;
  };
  parser.on("openTag", (tag, attributes) => elements.push({ tag, ...attributes() }));
  parser.on("error", fail);
  parser.on("warn", fail);
  parser.parse(svg);
  return elements;
}

/** Returns the tooltips of the components in `svg` whose class attribute starts with `classes`. */
function titlesOf(svg: string, classes: string): string[] {
  return Array.from(
    svg.matchAll(new RegExp(`<g class="${classes}[^"]*"><title>([^<]*)`, "g")),
    ([, title]) => title,
  );
}

describe("draw", () => {
  it("writes the same SVG to a file named after the scenario and to standard output", async () => {
    const { code, stdout } = await call("draw site.yaml");
    expect(code).toBe(0);
    expect(stdout).toMatch(
      /^trio\.svg: \d+ kB\n! Single point of failure: if rack-1 fails, two is still down/,
    );
    const svg = readFileSync(inFolder("trio.svg"), "utf8");
    expect((await call("draw site.yaml -o -")).stdout).toBe(svg);
    expect(elementsOf(svg)[0]).toMatchObject({ tag: "svg", xmlns: "http://www.w3.org/2000/svg" });
    expect(titlesOf(svg, "host up")).toEqual(["site/host-01", "site/host-02", "site/host-03"]);
  });

  it("shows what is down at a given time, both from a scenario file and from a stored run", async () => {
    await call("draw scripted.yaml --at 20.1d -k 2 -s x");
    const svg = readFileSync(inFolder("scripted-x-replication-2-day-20-02-24-00.svg"), "utf8");
    expect(titlesOf(svg, "host out")).toEqual(["site/a-01 down"]);
    expect(svg).toContain("Services down: first.");
    await call("run scripted.yaml -s x -o out -q --no-report");
    expect((await call("draw out --at 20.1d -k 2 -o -")).stdout).toBe(svg);
    expect(titlesOf((await call("draw scripted.yaml --at 21d -o -")).stdout, "host out")).toEqual([]);
  });

  it("draws every instance within the bounds of the picture, including those on nested hosts", async () => {
    const file = `${REPOSITORY}/scenarios/nested-three-deep.yaml`;
    const { instances } = JSON.parse((await quorate(["validate", file, "--json"], inFolder())).stdout)
      .scenarios[0];
    const { stdout: svg } = await quorate(["draw", file, "-o", "-"], inFolder());
    expect(new Set(titlesOf(svg, "cell")).size).toBe(instances);
    const [root, ...elements] = elementsOf(svg);
    const outside = elements.filter(
      ({ tag, x, y, width, height }) =>
        tag === "rect" && !(+x + +width <= +root.width && +y + +height <= +root.height),
    );
    expect(outside).toEqual([]);
  });

  it("escapes the text of the scenario", async () => {
    const text = readFileSync(inFolder("site.yaml"), "utf8").replace(/^title: .*/m, "title: R&D <b>");
    writeFileSync(inFolder("site.yaml"), text);
    const { stdout: svg } = await call("draw site.yaml -o -");
    expect(svg).toContain("<title>R&amp;D &lt;b&gt;</title>");
    expect(elementsOf(svg).map(({ tag }) => tag)).not.toContain("b");
  });

  it.each([
    ["-k 1", "--replication requires --at"],
    ["--at 2y", "but a replication ends after"],
    ["-o missing/site.svg", "the parent folder does not exist"],
  ])("rejects %s", async (flags, message) => {
    const { code, stdout, stderr } = await call(`draw site.yaml ${flags}`);
    expect({ code, stdout }).toEqual({ code: 2, stdout: "" });
    expect(stderr).toContain(message);
  });
});
