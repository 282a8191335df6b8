// The nodes side by side, each with the addresses it answers for. An address that moves is seen going from one to the other.
import { sessionLine } from "./bgp.js";
import { element, fill } from "./dom.js";
import { known } from "./model.js";
import { count, counted, link, sign } from "./words.js";

const FRESH = 10000; // milliseconds for which an address that moved stands in front
const MOST = 200; // so many are seen moving at once
const rows = new Map(); // of addresses by Service, in whatever node's list they are
let drawn = 0; // when the map was drawn last

const inOrder = (a, b) => (a.order < b.order ? -1 : a.order > b.order ? 1 : a.name < b.name ? -1 : 1);

/** The Services of each node, by its name. */
export function servicesByNode() {
  const services = new Map([...known.nodes.keys()].map(name => [name, []]));
  for (const service of known.services.values()) {
    for (const node of new Set([service.node, ...service.routedBy])) services.get(node)?.push(service);
  }
  services.forEach(list => list.sort(inOrder));
  return services;
}

/** Draws nodes into a list, with so many addresses each: first those that just moved or are not well, if there are more. */
export function drawNodes(list, nodes, limit) {
  const services = servicesByNode(), now = performance.now();
  for (const [name, { time }] of known.moved) if (now - time > FRESH) known.moved.delete(name);
  const place = service => (known.moved.has(service.name) ? 0 : service.level === "ok" ? 2 : 1);
  const moving = [...known.moved].filter(([, { time }]) => time > drawn).slice(0, MOST);
  const starts = moving.map(([name, { from }]) => [name, (rows.get(name) ?? list.known?.get(from))?.getBoundingClientRect()]);
  drawn = now;
  fill(list, nodes, node => node.name, drawNode);
  for (const row of list.children) {
    const all = services.get(row.key), more = all.length - limit;
    row.querySelector("small").textContent = [counted(all.length, "Service"), ...row.item.links.map(({ name, up }) => (up ? name : `${name} is down`))].join(", ");
    const key = ({ name, node }) => (node === row.key ? name : `${name} ${row.key}`); // by BGP it stands under many nodes, and does not travel
    const shown = (more > 0 ? all.toSorted((a, b) => place(a) - place(b)) : all).slice(0, limit);
    fill(row.querySelector("ul"), shown.map(service => ({ ...service, way: way(service, row.key) })), key, drawAddress, rows);
    row.querySelector(".more").replaceChildren(more > 0 ? link("node", row.key, `and ${count(more)} more`) : "");
  }
  for (const [name, row] of rows) if (!row.isConnected) rows.delete(name);
  starts.forEach(([name, start]) => travel(rows.get(name), start));
}

function drawNode(row, node) {
  if (!row.firstChild) row.append(element("h3"), element("small"), element("p"), element("div", { className: "sessions" }), element("ul"), element("p", { className: "more" }));
  const [title, , text, sessions] = row.children;
  row.className = node.level;
  title.replaceChildren(node.level === "ok" ? "" : sign(node.level), link("node", node.name));
  text.textContent = node.text ?? "";
  sessions.replaceChildren(...node.sessions.map(sessionLine));
}

/** Layer 2 alone needs no word. */
const way = ({ node, routedBy }, here) => (!routedBy.includes(here) ? "" : node === here ? " L2 + BGP" : " BGP");

function drawAddress(row, service) {
  row.className = service.level;
  row.replaceChildren(link("service", service.name, [
    element("b", {}, service.level === "ok" ? "" : sign(service.level), service.addresses.join("\n"), service.way && element("i", {}, service.way)), " ", element("span", {}, service.name)]));
}

/** Where motion is not wanted the address is only marked. */
function travel(row, start) {
  if (!row) return;
  const end = row.getBoundingClientRect();
  row.animate({ backgroundColor: ["var(--moved)", "var(--moved)", "transparent"] }, FRESH / 2);
  if (start && !matchMedia("(prefers-reduced-motion: reduce)").matches) {
    row.animate({ transform: [`translate(${start.x - end.x}px, ${start.y - end.y}px)`, "none"], zIndex: [1, 1] }, { duration: 900, easing: "ease-in-out" });
  }
}
