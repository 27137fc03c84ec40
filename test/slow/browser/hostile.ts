/** Names that would be markup, a script or an attribute if a page took them for it; "/" and "|" are not allowed in one. */
export const NAMES = {
  title: `<script>document.title = "taken"</script> & <b>bold</b> "><img src=x onerror=alert(1)>`,
  cluster: `"><img src=x onerror=alert(1)>`,
  failure: `<svg onload=alert(2)>`,
  service: `<script>alert("3")<\\script>`,
  other: `it's \u202e 'any' &amp; \${x} {{y}} 😀 -->`,
};

/** Two of three hosts have to be up; hosts fail so often that there is something to see everywhere. */
export function scenario(mttr: string, names = NAMES): string {
  const { title, cluster, failure, service, other } = names;
  return JSON.stringify({
    title,
    horizon: "3y",
    domains: { rack: { count: 3, failures: { power: { mtbf: "4000h", mttr: "3h" } } } },
    clusters: {
      [cluster]: {
        platform: "plain",
        hosts: { host: { count: 3, in: "rack", failures: { [failure]: { mtbf: "1000h", mttr } } } },
      },
    },
    services: {
      [service]: { needs: "2 of host", objective: "99.9%" },
      [other]: { needs: "1 of host" },
    },
  });
}
