// Interprets the text of the search field, which users often paste from a browser, a log or kubectl.

const IPV4 = /^(\d+\.){3}\d+$/;
/** "::a1" is a valid IP too, but more likely the end of one. Global and private IPv6 addresses begin like this. */
const COMPLETE_IPV6 = /^[23f][\da-f]{3}:.*[^:]$/;
const RESOURCE_TYPE = /^(services?|svc|nodes?)\//;
const SERVICE_DNS_NAME = /^([^.]+)\.([^.]+)(\.svc(\..*)?)?$/;

/**
 * Returns the search for a text: the text itself, the IP in it or "", the exact names and IPs that it may mean, and its
 * words if it has several.
 */
export function parseSearch(input) {
  const text = input.trim().toLowerCase();
  const words = text.split(/[\s,]+/).map(part => part.replace(/["'`()<>]|[.;]+$/g, ""));
  const [word] = words;
  const [name, secondWord] = words.map(part => part.replace(RESOURCE_TYPE, ""));
  const host = word.replace(/^[a-z][\w+.-]*:\/\/([^/@]*@)?/, "").split(/[/?#%]/)[0];
  const hostname = host.match(/^\[(.*)\]/)?.[1] ?? host.replace(/^([^:]*):\d*$/, "$1");
  const ip = canonicalIp(hostname);
  if (ip) return { text, ip, terms: [ip] };
  // Several words are part of a message, or a line of "kubectl get", with or without the namespace.
  if (secondWord) return { text, ip, words, terms: [secondWord === "loadbalancer" ? name : `${word}/${secondWord}`] };
  const terms = [
    name.replace(/:[\w-]+$/, ""), // without a port
    !word.startsWith(`${hostname}/`) && hostname, // "shop" in "shop/web" is not a host
    SERVICE_DNS_NAME.test(hostname) && hostname.replace(SERVICE_DNS_NAME, "$2/$1"),
  ];
  return { text, ip, terms: terms.filter(Boolean) };
}

/** Returns an IP as the controller writes it, or "" if the text is not one. */
function canonicalIp(text) {
  const ipv4 = text.replace(/^::ffff:/, "");
  if (IPV4.test(ipv4)) return ipv4;
  try {
    return new URL(`http://[${text}]`).hostname.slice(1, -1);
  } catch {
    return "";
  }
}

/** Returns whether the search is for a whole IP, as opposed to a part of one. */
export const isCompleteIp = ({ ip }) => IPV4.test(ip) || COMPLETE_IPV6.test(ip);

/** Returns how well a Service matches: 0 for its exact name or IP, more for a weaker match, and -1 for none. */
export function matchRank({ text, terms, words }, { name, shortName, addresses, pool, nodes, text: message }) {
  if (!text || [name, shortName, ...addresses].some(value => terms.includes(value))) {
    // In a line without a namespace, the external IP distinguishes Services with the same name.
    return !words || words.includes(addresses[0] ?? "pending") ? 0 : 1;
  }
  if (addresses.some(address => address.endsWith(text))) return 1;
  const values = [name, ...addresses, pool, ...nodes, message];
  return values.some(value => terms.includes(value) || value.toLowerCase().includes(text)) ? 2 : -1;
}
