// Draws what is known, each part when it changed, and only as much as one looks at.
import { drawChange, drawPeer, sessionChanges } from "./bgp.js";
import { element, fill } from "./dom.js";
import { drawNodes } from "./map.js";
import { follow, known } from "./model.js";
import { drawMove, groupMoves } from "./moves.js";
import { showStory } from "./story.js";
import { age, count, counted, link, sign } from "./words.js";

const STALE = 3000; // milliseconds without an answer after which the page says so
const at = id => document.getElementById(id);
const worst = (a, b) => (b.level === "error") - (a.level === "error");
const limits = new Map(); // how much of a part is shown, once somebody wanted more

/** Gives `draw` the first items of a part, and the part a button for more. */
function some(id, items, first, draw) {
  const limit = limits.get(id) ?? first, rest = items.length - limit;
  draw(at(id).querySelector("ul"), items.slice(0, limit));
  const button = at(id).querySelector(":scope > button") ?? at(id).appendChild(element("button"));
  button.hidden = rest <= 0;
  button.textContent = `Show more of ${count(rest)}`;
  button.onclick = () => {
    limits.set(id, limit * 10);
    drawAll();
  };
}

function drawHealth() {
  const { level, headline } = known.health;
  at("summary").textContent = `${counted(known.services.size, "Service")}, ${counted(known.nodes.size, "node")}, version ${known.version}`;
  if (document.title === headline && at("health").className === level) return; // or it would be read aloud again
  at("health").className = level;
  at("headline").replaceChildren(sign(level), headline);
  document.title = headline;
}

/** Findings, and the Services that are not well; of these all that say the same are one problem. */
function drawProblems() {
  const groups = new Map();
  for (const service of known.services.values()) {
    if (service.level === "ok") continue;
    const { level, state, text, remedy } = service, id = [level, state, text, remedy].join("\n");
    if (!groups.has(id)) groups.set(id, { id, level, state, text, remedy, names: [], more: 0 });
    const group = groups.get(id);
    if (group.names.length < 4) group.names.push(service.name);
    else group.more++;
  }
  const findings = [...known.findings.values()].filter(finding => finding.level !== "ok");
  const problems = [...groups.values(), ...findings].sort(worst);
  at("problems").hidden = problems.length === 0;
  some("problems", problems, 6, (list, items) => fill(list, items, problem => problem.id, drawProblem));
}

function drawProblem(row, problem) {
  const { level, title, about, names, text, remedy } = problem;
  row.className = level;
  row.replaceChildren(
    element("div", {}, element("h3", {}, sign(level), names ? sentence(problem) : titleOf(about, title)), element("p", {}, text)),
    element("p", { className: "remedy" }, remedy));
}

const titleOf = ({ kind, name }, title) => (["Service", "Node"].includes(kind) ? link(kind.toLowerCase(), name, title) : title);

function sentence({ names, more, state, text }) {
  const [one, many] = { waiting: ["waits for an address", "wait for an address"], silent: ["is not answered", "are not answered"] }[state] ?? ["", ""];
  const others = () => lookFor(text);
  return [...names.flatMap((name, i) => [i ? ", " : "", link("service", name)]),
    more ? [" and ", element("button", { onclick: others }, `${count(more)} more`)] : "", " ", names.length > 1 ? many : one];
}

function drawPool(row, { name, level, ranges, text, ipv4, ipv6 }) {
  const bars = [["IPv4", ipv4], ["IPv6", ipv6]].filter(([, use]) => use).map(([family, { used, free }]) => {
    const bar = element("i");
    bar.style.width = `${100 * used / Math.max(1, Number(used) + Number(free))}%`;
    return element("p", {}, element("span", { className: "bar", ariaHidden: "true" }, bar),
      `${family}: ${count(used)} used, ${free > 1e9 ? "more than a billion" : count(free)} free`);
  });
  row.className = level;
  row.replaceChildren(element("h3", {}, level === "ok" ? "" : sign(level), name), element("small", {}, ranges.join(", ")), ...bars, element("p", {}, text));
}

function lookFor(words) {
  at("search").value = words;
  limits.delete("found");
  drawFound();
  at("search").focus();
}

/** What is looked for, in addresses, names, pools and reasons; an address that no Service has can be asked about too. */
function drawFound() {
  const words = at("search").value.trim().toLowerCase();
  at("found").hidden = !words;
  if (!words) return;
  const has = text => text?.toLowerCase().includes(words);
  const nodes = [...known.nodes.values()].filter(node => has(node.name));
  const services = [...known.services.values()].filter(({ name, addresses, pool, text }) => has(name) || addresses.some(has) || has(pool) || has(text))
    .sort((a, b) => b.addresses.includes(words) - a.addresses.includes(words));
  at("found-title").textContent = `${count(nodes.length + services.length)} found`;
  const items = [...nodes, ...services];
  if (!items.length && /^[\da-f]*[.:][\da-f.:]+$/.test(words)) items.push({ unknown: words });
  some("found", items, 20, (list, shown) => list.replaceChildren(...shown.map(item => element("li", {}, foundLine(item)))));
}

function foundLine({ name, addresses, node, routedBy, text, unknown }) {
  if (unknown) return link("address", unknown, `What is ${unknown}?`);
  if (!Array.isArray(addresses)) return [link("node", name), " is a node"];
  const otherwise = routedBy.length ? `announced by BGP from ${counted(routedBy.length, "node")}` : text;
  return [element("b", {}, addresses.join(" ") || "no address"), " ", link("service", name), " ", element("small", {}, node ? ["answered by ", link("node", node)] : otherwise)];
}

function drawAll() {
  document.querySelector("main").hidden = false;
  drawHealth();
  drawProblems();
  const nodes = [...known.nodes.values()].sort((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
  const many = nodes.length > 6; // then what happened comes first, because the map is longer than a screen
  if (many !== (at("nodes").previousElementSibling === at("below"))) at("nodes")[many ? "before" : "after"](at("below"));
  some("nodes", nodes, 60, (list, items) => drawNodes(list, items, many ? 4 : 15));
  const happened = [...groupMoves(known.moves), ...sessionChanges()].sort((a, b) => Date.parse(b.time) - Date.parse(a.time));
  some("moves", happened, 10, (list, items) => fill(list, items, one => one.id, (row, one) => (one.peer ? drawChange : drawMove)(row, one)));
  at("peers").hidden = known.peers.size === 0;
  const peers = [...known.peers.values()].sort((a, b) => worst(a, b) || a.name.localeCompare(b.name));
  some("peers", peers, 10, (list, items) => fill(list, items, peer => peer.name, drawPeer));
  some("pools", [...known.pools.values()].sort(worst), 10, (list, items) => fill(list, items, pool => pool.name, drawPool));
  drawFound();
  showStory();
}

/** Says how old the picture is once it is, and what brings it back. */
function drawAge() {
  const old = performance.now() - known.answered, stale = known.failure !== "" && old > STALE;
  document.body.classList.toggle("stale", stale);
  at("stale").hidden = !stale;
  if (!stale) return;
  at("stale-title").textContent = (known.health ? `This picture is ${age(old)} old: ` : "") + known.failure;
  at("stale-command").textContent = known.reopen.replace(/\b(\d+)$/, port => (port === location.port ? port : `${location.port}:${port}`));
}

addEventListener("hashchange", showStory);
at("search").addEventListener("input", () => lookFor(at("search").value));
addEventListener("keydown", event => {
  if (event.key === "/" && document.activeElement !== at("search")) {
    event.preventDefault();
    at("search").focus();
  } else if (event.key === "Enter" && document.activeElement === at("search")) {
    at("found").querySelector("a")?.click();
  } else if (event.key === "Escape" && location.hash) {
    location.hash = "";
  }
});
setInterval(drawAge, 500);
follow(drawAll);
