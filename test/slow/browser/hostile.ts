/**
 * Names that would become markup, a script or an attribute if a page did not escape them. A name cannot
 * contain "/" or "|".
 */
export const NAMES = {
  title: `<script>document.title = "taken"</script> & <b>bold</b> "><img src=x onerror=alert(1)>`,
  cluster: `"><img src=x onerror=alert(1)>`,
  failure: `<svg onload=alert(2)>`,
  service: `<script>alert("3")<\\script>`,
  other: `it's \u202e 'any' &amp; \${x} {{y}} 😀 -->`,
};

/**
 * Returns a two-of-three scenario with the given `names`. Its hosts fail so often that every section of the
 * report has content.
 */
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
