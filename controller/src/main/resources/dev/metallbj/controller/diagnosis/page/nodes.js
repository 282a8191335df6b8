// One card per node, with some of the IPs that it announces. An IP that moves is animated from card to card.
import { byId, element, renderList, renderSection, setContent } from "./dom.js";
import { bySeverityAndName, icon, link, number, plural, severityRank, stateLabel } from "./format.js";
import { byIp, cluster, RECENT_MOVE_MILLIS } from "./model.js";
import { sessionSummary } from "./peers.js";
import { filterServices } from "./services.js";

const INITIAL_NODES = 8;
const SERVICES_PER_NODE = 5;
const MOVE_ANIMATION_MILLIS = 900;

const section = byId("nodes");
let lastRender = 0;

export function renderNodes() {
  const servicesByNode = new Map([...cluster.nodes.keys()].map(name => [name, []]));
  for (const service of cluster.services.values()) {
    service.nodes.forEach(node => servicesByNode.get(node)?.push(service));
  }
  // Few nodes keep their places. Of many, those with a problem come first, so that they are visible.
  const order = cluster.nodes.size > INITIAL_NODES ? bySeverityAndName : (a, b) =>
    a.name.localeCompare(b.name, "en", { numeric: true });
  const cards = [...cluster.nodes.values()].sort(order).map(node => {
    const services = servicesByNode.get(node.name);
    return { node, serviceCount: services.length, services: mostRelevant(services) };
  });
  const origins = positionsBeforeMove();
  renderSection(section, cards, INITIAL_NODES, card => card.node.name, renderCard);
  animateMoves(origins);
}

/** Selects the Services to show: those that have just moved, then those with a problem. */
function mostRelevant(services) {
  const rank = service => (cluster.recentMoves.has(service.name) ? -1 : severityRank(service.level));
  return services.sort((a, b) => rank(a) - rank(b) || byIp(a, b)).slice(0, SERVICES_PER_NODE).sort(byIp);
}

function renderCard(card, { node, serviceCount, services }) {
  if (!card.firstChild) card.append(element("div"), element("ul"), element("div"));
  const [heading, list, footer] = card.children;
  const interfaces = node.links.map(({ name, up }) => (up ? name : `${name} (down)`));
  card.className = `node ${node.level}`;
  setContent(heading,
    element("h3", {}, link("node", node.name), stateLabel(node, cluster.findings)),
    element("p", {}, [plural(serviceCount, "Service"), ...interfaces].join(", ")),
    node.text && element("p", {}, node.text),
    node.sessions.map(session => element("p", {}, sessionSummary(session, ["BGP ", link("peer", session.peer)]))));
  renderList(list, services, service => service.name, (row, service) => renderService(row, service, node.name));
  const showAll = { className: "link", onclick: () => filterServices({ node: node.name }) };
  const others = serviceCount - services.length;
  setContent(footer, others > 0 && element("button", showAll, `Show ${number(others)} more`));
}

function renderService(row, { name, level, addresses, unannounced, node, routedBy }, thisNode) {
  const protocol = routedBy.includes(thisNode) && (node === thisNode ? " (L2, BGP)" : " (BGP)");
  // Of two IPs, only one that is not announced is known to be at fault. Any other problem marks the Service's name.
  const marked = level === "ok" ? [] : addresses.length === 1 ? addresses : unannounced;
  const ips = addresses.map((ip, index) => [index > 0 && "\n", marked.includes(ip) && icon(level), ip]);
  setContent(row, link("service", name, [
    element("span", { className: "ip" }, ips),
    element("small", {}, level !== "ok" && marked.length === 0 && icon(level),
      element("span", { className: "name" }, name), protocol),
  ]));
}

const findChild = (list, key) => [...list?.children ?? []].find(child => child.key === key);
const findCard = node => findChild(section.querySelector("ul"), node);
const findRow = (node, service) => findChild(findCard(node)?.querySelector("ul"), service);

/** Returns the screen position of each Service that has moved since the last call. */
function positionsBeforeMove() {
  const moves = [...cluster.recentMoves].filter(([, { time }]) => time > lastRender);
  lastRender = performance.now();
  return moves.map(([name, { from }]) => [name, (findRow(from, name) ?? findCard(from))?.getBoundingClientRect()]);
}

function animateMoves(origins) {
  for (const [name, origin] of origins) {
    const row = findRow(cluster.services.get(name)?.node, name);
    if (!row) continue;
    row.animate({ backgroundColor: ["var(--highlight)", "var(--highlight)", "transparent"] }, RECENT_MOVE_MILLIS / 2);
    if (origin && !matchMedia("(prefers-reduced-motion: reduce)").matches) {
      const { x, y } = row.getBoundingClientRect();
      row.animate({ transform: [`translate(${origin.x - x}px, ${origin.y - y}px)`, "none"], zIndex: [1, 1] },
        { duration: MOVE_ANIMATION_MILLIS, easing: "ease-in-out" });
    }
  }
}
