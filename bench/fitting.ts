/** Workloads that measure `quorate fit` on generated tickets, from the text of the log to the snippet. */
import seedrandom from "seedrandom";
import { fitAndRecommend } from "../src/analysis/fit/analysis.ts";
import { failureModeYamlLines } from "../src/analysis/fit/fragment.ts";
import { fitInputFromOutageLog } from "../src/analysis/fit/outages.ts";
import { parseOutageLog } from "../src/scenario/logs/read.ts";

const HOUR = 3_600_000;
const TICKETS_PER_HOST = 4;
/** The number of values that the reference workload sorts for each ticket. */
const SORTED_PER_TICKET = 200;

/** Returns a log with exponential lifetimes and heavy-tailed repair times, rounded to minutes. */
function ticketLog(tickets: number): string {
  const random = seedrandom("tickets");
  const timeText = (time: number) => new Date(Math.round(time / 60_000) * 60_000).toISOString();
  const rows = ["host,start,end"];
  let end = 0;
  for (let i = 0; i < tickets; i++) {
    const start = (i % TICKETS_PER_HOST === 0 ? Date.UTC(2015, 0) : end) - 2000 * HOUR * Math.log(random());
    end = start + HOUR * (0.1 + Math.log(random()) ** 2);
    rows.push(`host-${Math.floor(i / TICKETS_PER_HOST)},${timeText(start)},${timeText(end)}`);
  }
  return `${rows.join("\n")}\n`;
}

/** Returns a workload that reads and fits a log with the default options, and returns `tickets`. */
export function fitting(tickets: number): () => number {
  const text = ticketLog(tickets);
  const options = { confidence: 0.95, seed: "1", simulations: undefined };
  return () => {
    failureModeYamlLines(
      fitInputFromOutageLog(parseOutageLog(text, { namedBy: "command" }), {}).observed.map((times) =>
        fitAndRecommend(times, options),
      ),
    );
    return tickets;
  };
}

/** Returns the reference workload, which sorts 200 random numbers per ticket and returns `tickets`. */
export function sorting(tickets: number): () => number {
  const random = seedrandom("sorting");
  const values = Float64Array.from({ length: SORTED_PER_TICKET * tickets }, () => random());
  return () => values.toSorted().length / SORTED_PER_TICKET;
}
