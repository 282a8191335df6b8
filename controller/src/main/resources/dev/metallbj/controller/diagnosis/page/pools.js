// The list of address pools.
import { byId, element, renderSection, setContent } from "./dom.js";
import { bySeverityAndName, icon, link, number } from "./format.js";
import { cluster } from "./model.js";

const INITIAL_POOLS = 6;
const NAMED_RANGES = 4;
/** An IPv6 pool can have more addresses than a JavaScript number holds exactly. */
const MAX_EXACT_COUNT = 1e9;

export function renderPools() {
  const pools = [...cluster.pools.values()].sort(bySeverityAndName);
  renderSection(byId("pools"), pools, INITIAL_POOLS, pool => pool.name, renderPool);
}

function renderPool(row, pool) {
  const others = pool.ranges.length - NAMED_RANGES;
  setContent(row,
    element("h3", {}, pool.level !== "ok" && icon(pool.level), link("pool", pool.name)),
    element("small", {}, pool.ranges.slice(0, NAMED_RANGES).join(", "), others > 0 && ` and ${number(others)} more`),
    poolUsage(pool),
    pool.text && element("p", {}, pool.text));
}

/** Returns a usage bar for each IP family of a pool. */
export function poolUsage({ ipv4, ipv6 }) {
  return [["IPv4", ipv4], ["IPv6", ipv6]].filter(([, usage]) => usage).map(([family, { used, free }]) => {
    const bar = element("span");
    bar.style.width = `${100 * used / Math.max(1, used + free)}%`;
    return element("p", {}, element("span", { className: "usage", ariaHidden: "true" }, bar),
      `${family}: ${number(used)} used, ${free > MAX_EXACT_COUNT ? "more than a billion" : number(free)} free`);
  });
}
