/** Finds the words in a setting that may be host names. Its callers keep only those that name a Service. */
import { anyProductPattern } from "../../../../catalog/products.ts";

/**
 * Matches the names of settings that list addresses without calling them, such as NO_PROXY or the allowed
 * origins of CORS.
 */
const NOT_CALLED =
  /no_?proxy|cors|allowed|(^|_)(origins?$|image(_(name|tag))?$|sans?$)|issuer|audience|redirect/;
/**
 * Matches the names of settings whose last word shows that the value is not a host name, such as
 * POSTGRES_USER.
 */
const NOT_A_HOST =
  /(user(name)?|pass(word|wd)?|secret|token|key|(?<!(host|server|service)_?)name|(otel|dd|jaeger)_service(_name)?|(postgres(ql)?|pg|mysql|mariadb|mongo(db)?|initdb|db)_?(db|database)|namespace|type|kind|mode|driver|dialect|vendor|engine|adapter|provider|scheme|schema|protocol|role|env|profiles?(_active)?|prefix|bucket|topic|group|(^|_)id|label|selector|class|component|format|level|exporter|path|dir)$/;
const HOST_KEY = /(host(name)?|server|addr(ess)?|ur[il]|endpoint|upstream|backend|broker|_pass)(e?s)?$|^_h$/;
const WORD = /[\w.-]+/g;
const HOST_LENGTH_MAX = 253;
/** The maximum number of characters to examine in a key, and in the text between a key and its value. */
const KEY_REACH = 80;

function normalized(key: string): string {
  return key.slice(-KEY_REACH).toLowerCase().replaceAll(/[.-]/g, "_");
}

/**
 * Returns the possible host names in `value`, which is the value of the setting `name`. A word qualifies if
 * it is in a URL, or has a port or a domain. Any other word qualifies if it is the whole value, is an item in
 * a list, or follows a key such as `host`.
 */
export function hostNamesIn(name: string, value: string): string[] {
  if (NOT_CALLED.test(normalized(name))) return [];
  const text = value
    .replace(/(^|[ \t])#.*/gm, "")
    .replace(/\/\/[^/\s]*@/g, "//")
    .trim();
  const isList = /^[\w.,;:-]+$/.test(text.replaceAll(", ", ",")) && !NOT_A_HOST.test(normalized(name));
  const hosts = new Set<string>();
  let [key, keyEnd, hasValue] = ["", 0, false];
  for (const { 0: word, index } of text.matchAll(WORD)) {
    if (word === "-") continue;
    const end = index + word.length;
    const [gap, after] = [text.slice(Math.max(keyEnd, index - KEY_REACH), index), text.slice(end, end + 3)];
    const isInUrl = /(:\/\/\/?|@)$/.test(gap);
    const hasPort = /^:[\d$]/.test(after);
    const isKeyOrPath = (/^["']?[:=@]/.test(after) && !hasPort) || /[/$]$/.test(gap);
    const isItem = /^["']?(\s*,\s*|\s*\n\s*- )["']?$/.test(gap);
    if (hasValue && !isItem && /\s/.test(gap)) key = "";
    const isCalled = !NOT_CALLED.test(key);
    const followsKey =
      HOST_KEY.test(key) && (isItem || (!hasValue && /^["']?(\s*[:=][\s"'[-]*| +)$/.test(gap)));
    if (
      word.length <= HOST_LENGTH_MAX &&
      isCalled &&
      (isInUrl || (!isKeyOrPath && (hasPort || isList || followsKey || word.includes("."))))
    )
      hosts.add(word.replace(/^-|\.$/g, ""));
    // In "peers=http://a,b", each word after "peers" is part of its value, and does not become a new key.
    hasValue =
      after === "://" || isInUrl || hasPort || (!isKeyOrPath && (followsKey || isItem || gap === ":"));
    if (!hasValue) key = normalized(word);
    keyEnd = end;
  }
  return [...hosts];
}

/**
 * Returns the name and namespace of each Service that `host` can refer to, in the order in which a pod's DNS
 * resolver tries them.
 */
export function servicesNamedBy(host: string): { name: string; namespace?: string; isFull?: true }[] {
  // The name of an SRV record begins with its port and protocol.
  const labels = host
    .toLowerCase()
    .replace(/^_[\w-]+\._(tcp|udp)\./, "")
    .split(".");
  const at = labels.indexOf("svc", 2);
  if (at === 2 || at === 3) return [{ name: labels[at - 2], namespace: labels[at - 1], isFull: true }];
  // The host name may begin with the name of a StatefulSet's pod, as in db-0.db, so it is also tried without
  // that label.
  return [...(/-\d+$/.test(labels[0]) ? [labels.slice(1)] : []), labels]
    .filter(({ length }) => length === 1 || length === 2)
    .map(([name, namespace]) => ({ name, namespace }));
}

const STORE_SETTING = new RegExp(
  String.raw`(^|_)${anyProductPattern("setting")}_?(\w+_)?(host(name)?|server|addr(ess)?|ur[il]|endpoint|broker|dsn)s?$`,
);
const STORE_URL = new RegExp(String.raw`^(jdbc:)?${anyProductPattern("scheme")}[\w+]*://`);

/** Returns whether the setting `name` holds the address of a database, cache or broker outside its pod. */
export function isDataStoreAddress(name: string, value: string): boolean {
  const isLocal = /localhost|127\.0\.0\.1|0\.0\.0\.0|sqlite|^([/%:]|$)/.test(value);
  return !isLocal && (STORE_SETTING.test(normalized(name)) || STORE_URL.test(value));
}
