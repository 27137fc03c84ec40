/** Builds the standalone SVG document of a site: its title, services, topology, legend and blast radii. */
import { isInService } from "../../../model/moment.ts";
import { abbreviationsOf } from "../../../report/topology/plan.ts";
import type { SiteSnapshot } from "../../../report/topology/snapshot.ts";
import { blastRadiusCaveat, blastRadiusLines, stateText } from "../../../report/views/play.ts";
import { pluralize } from "../../../text/format/format.ts";
import { wrap } from "../../../text/wrap.ts";
import { column, escapeSvgText, flow, frame, row, type SvgBlock, space, text } from "./layout.ts";
import { serviceBadge, siteBlock } from "./site.ts";

const WIDTH = 1040;
const MARGIN = 16;
/** The maximum number of characters in a line of text. */
const LINE = 130;

/** The CSS rules of the picture. They are scoped to it, because it may be embedded in a page. */
const STYLE = [
  "text{fill:#1c2530}",
  "rect{fill:#fff;stroke:#8793a1}",
  ".page>rect{stroke:none}",
  ".box>rect{fill:#f3f5f8}",
  ".bar>rect{fill:#e2e8f0}",
  ".cell>rect{fill:#cfe3f7;stroke:#3b73ad}",
  ".voter>rect{stroke:#1c2530;stroke-width:2}",
  ".impaired>rect{fill:#ffefc2;stroke:#8a6100}",
  ".out>rect{fill:#fde0dd;stroke:#b3261e;stroke-dasharray:3 2}",
  ".letter>rect{fill:#ffefc2;stroke:#8a6100}",
  ".lasts>rect{fill:#b3261e;stroke:#b3261e}",
  ".lasts>text{fill:#fff}",
  ".bold{font-weight:600}",
  ".muted{fill:#526070}",
  ".alarm{fill:#b3261e}",
]
  .map((rule) => `.quorate-site ${rule}`)
  .join("\n");

/** Returns the SVG document for `snapshot`. `captions` are sentences that say which moment is drawn. */
export function siteSvg(snapshot: SiteSnapshot, captions: readonly string[]): string {
  const { name, title, domains, hosts, instances } = snapshot.plan.model;
  const counts = `${pluralize(domains.length, "failure domain")}, ${pluralize(hosts.length, "host")} and ${pluralize(instances.length, "instance")}.`;
  const above = [counts, ...captions, stateText(snapshot)].filter((sentence) => sentence !== "");
  const below = [
    ...blastRadiusLines(snapshot).map((line) => line.text),
    blastRadiusCaveat(snapshot) ?? [],
  ].flat();
  const content = [
    column(
      wrap(title || name, 70).map((line) => text(line, "bold", 20)),
      0,
    ),
    paragraphs(above),
    services(snapshot),
    siteBlock(snapshot, WIDTH),
    legend(snapshot),
    paragraphs(below),
  ];
  const page = frame(
    column(
      content.map((block) => row([block], 0)),
      12,
    ),
    "page",
    MARGIN,
  );
  const { width, height } = page;
  return `<svg xmlns="http://www.w3.org/2000/svg" class="quorate-site" role="img" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}" font-family="system-ui, Arial, sans-serif">
<title>${escapeSvgText(title || name)}</title>
<desc>${escapeSvgText([...above, ...below].join(" "))}</desc>
<style>${STYLE}</style>
${page.draw(0, 0, width)}</svg>
`;
}

function paragraphs(sentences: readonly string[]): SvgBlock {
  return column(
    sentences.flatMap((sentence) => wrap(sentence, LINE).map((line) => text(line))),
    2,
  );
}

function services({ plan, moment }: SiteSnapshot): SvgBlock {
  const blocks = plan.model.services.map(({ name }, service) => {
    const isUp = isInService(moment, plan.parts.firstService + service);
    const words = [
      text(plan.letters[service], "bold"),
      text(name),
      ...(isUp ? [] : [text("down", "alarm bold")]),
    ];
    return frame(row(words, 5), `service ${isUp ? "up" : "out"}`, 4);
  });
  return flow(blocks, WIDTH, 6);
}

function legend({ plan }: SiteSnapshot): SvgBlock {
  const { model, letters } = plan;
  const sample = (style: string) => frame(space(12, 12), style, 2);
  const entries: [isShown: boolean, sign: SvgBlock, meaning: string][] = [
    [model.instances.length > 0, sample("cell"), "instance (VM or pod)"],
    [model.quorums.length > 0, sample("cell voter"), "quorum member"],
    [true, sample("impaired"), "impaired"],
    [true, sample("out"), "out of service"],
    [
      letters.length > 0,
      serviceBadge(letters[0] ?? "", false),
      "blast radius: a failure here interrupts this service",
    ],
    [
      letters.length > 0,
      serviceBadge(letters[0] ?? "", true),
      "single point of failure: the service is still down 1 h later",
    ],
  ];
  const blocks = entries.flatMap(([isShown, sign, meaning]) =>
    isShown ? row([sign, text(meaning, "muted")], 4) : [],
  );
  const labels = abbreviationsOf(plan).map(({ label, name }) => text(`${label} = ${name}`, "muted"));
  return flow([...blocks, ...labels], WIDTH, 10);
}
