/** Defines the wording of the warnings about several sites, stretched storage and failover. See catalog.ts. */

type Names = readonly string[];

export const SITE_SETTINGS = {
  "guessed-quorum-kind": {
    description: "A quorum of unknown kind gets the timings of etcd.",
    message: ([service, ...members]: Names, { quorum, fix }: { quorum: string; fix?: "primary" }) =>
      `The quorum ${quorum} of ${service} has no known kind, so it fails over like etcd, in about 2 s. ` +
      (fix === "primary"
        ? `For a database, write primary: ${members.join(" + ")} instead, or set election-timeout.`
        : "If it is etcd, say so in its name; otherwise set election-timeout."),
  },
};
