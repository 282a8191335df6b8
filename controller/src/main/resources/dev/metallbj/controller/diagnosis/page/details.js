// The details view beside the page. The URL's fragment selects its subject, for example #service=shop%2Fweb.
import { byId, element, setContent } from "./dom.js";
import { definitions, icon, link, plural, timestamp, withCommands } from "./format.js";
import { troubleshootingSection } from "./help.js";
import { historyLines } from "./history.js";
import { cluster, get, RequestError } from "./model.js";
import { sessionCount, sessionSummary } from "./peers.js";
import { poolUsage } from "./pools.js";
import { renderProblem } from "./problems.js";
import { filterServices } from "./services.js";

const CHECK_RESULTS = { ok: "passed", warning: "warning", error: "failed", unknown: "unknown" };
const TIMESTAMP_PATTERN = /^\d{4}-\d\d-\d\dT[\d:.]+Z$/;

/** Each view takes a name, and returns a title and a body. */
const VIEWS = {
  service: name => explanationView("service", name),
  address: name => explanationView("address", name),
  node: name => explanationView("node", name),
  pool: poolView,
  peer: peerView,
  checks: checksView,
  help: helpView,
};

const panel = byId("details");
const [title, body] = [panel.querySelector("h2"), panel.querySelector("div")];
let shown = { hash: "", html: "" };
let opener = null;
let isLoading = false;
let isOutdated = false;

/** Shows the view that the URL selects. At most one request is in flight, however often the cluster changes. */
export async function renderDetails() {
  const [[kind, name] = []] = new URLSearchParams(location.hash.slice(1));
  const isOpen = Object.hasOwn(VIEWS, kind) && cluster.health !== null;
  if (isOpen && panel.hidden) opener = document.activeElement;
  panel.hidden = !isOpen;
  document.body.classList.toggle("with-details", isOpen);
  if (!isOpen) {
    if (shown.hash) opener?.focus({ preventScroll: true });
    shown = { hash: "", html: "" };
    return;
  }
  if (shown.hash !== location.hash) show(location.hash, { title: name, body: "Loading…" });
  isOutdated = isLoading;
  if (isLoading) return;
  isLoading = true;
  await load(location.hash, kind, name);
  isLoading = false;
  if (isOutdated) renderDetails();
}

async function load(hash, kind, name) {
  let view;
  try {
    view = await VIEWS[kind](name);
  } catch (e) {
    // If the controller is unreachable, the old content stays, and the page's banner shows its age.
    if (!(e instanceof RequestError) && body.firstElementChild) return;
    view = { title: [icon("unknown"), name], body: e.message };
  }
  if (hash === location.hash) show(hash, view);
}

function show(hash, view) {
  const [newTitle, newBody] = [element("h2", {}, view.title), element("div", {}, view.body)];
  // Equal content is kept, with its focus and text selection.
  const html = newTitle.outerHTML + newBody.outerHTML;
  if (html !== shown.html) {
    setContent(title, [...newTitle.childNodes]);
    setContent(body, [...newBody.childNodes]);
  }
  if (hash !== shown.hash) {
    panel.scrollTop = 0;
    title.focus({ preventScroll: true });
  }
  shown = { hash, html };
}

/** Closes the view without scrolling the page, which an empty fragment would do. */
export function closeDetails() {
  if (panel.hidden) return;
  history.pushState(null, "", location.pathname + location.search);
  renderDetails();
}

const list = (heading, items, className = "") =>
  items.length > 0 && element("section", {}, element("h3", {}, heading), element("ul", { className }, items));
const item = (...content) => element("li", {}, content);
const problemCards = problems => problems.filter(Boolean).map(problem => renderProblem(element("div"), problem));
const problemsOf = row => problemCards(row.problems.map(id => cluster.findings.get(id)));

function servicesButton(filter, belongs) {
  const count = [...cluster.services.values()].filter(belongs).length;
  return count > 0 && element("button", { onclick: () => filterServices(filter) }, `Show ${plural(count, "Service")}`);
}

const sessionItem = session => item(sessionSummary(session, link("node", session.node)), " ",
  element("small", {}, session.since && ["since ", timestamp(session.since)]),
  session.reason && element("p", {}, session.reason));

/** Shows the controller's explanation of a Service, an IP or a node. */
async function explanationView(kind, name) {
  const details = await (await get(`story?${kind}=${encodeURIComponent(name)}`)).json();
  return {
    title: [icon(details.level), details.title],
    body: [
      details.problems.length + details.notes.length > 0 ? problemCards([...details.problems, ...details.notes]) : [
        details.text && element("p", {}, details.text),
        details.remedy && element("p", { className: "fix" }, element("b", {}, "Fix: "), withCommands(details.remedy)),
      ],
      element("dl", {}, definitions(details.facts.map(fact => [fact.name, factValue(fact)]))),
      details.hint && element("p", {}, element("small", {}, withCommands(details.hint))),
      kind === "node" && servicesButton({ node: name }, service => service.nodes.includes(name)),
      list("Node selection", details.rules.map(rule => item(rule))),
      list("Other nodes", details.others.map(other => item(link("node", other.node), ": ", other.text))),
      list("History", historyLines(details.moves), "timeline"),
      list("Events", details.events.map(event =>
        item(timestamp(event.time), element("div", {}, element("b", {}, event.reason), " ", event.text))), "timeline"),
    ],
  };
}

function factValue({ name, value }) {
  if (name === "Pool" && cluster.pools.has(value)) return link("pool", value);
  if (cluster.nodes.has(value)) return link("node", value);
  return TIMESTAMP_PATTERN.test(value) ? timestamp(value) : value;
}

function findRow(rows, kind, name) {
  if (!rows.has(name)) throw new RequestError(`${kind} "${name}" not found`);
  return rows.get(name);
}

function poolView(name) {
  const pool = findRow(cluster.pools, "IPAddressPool", name);
  return {
    title: [icon(pool.level), `Pool ${name}`],
    body: [
      problemsOf(pool),
      element("dl", {}, definitions([
        ["Addresses", element("span", { className: "ip" }, pool.ranges.join("\n"))],
        ["Auto-assign", pool.autoAssign ? "Yes" : "No"],
        ["Advertisements", pool.advertisements.join(", ") || "None"],
      ])),
      poolUsage(pool),
      servicesButton({ pool: name }, service => service.pool === name),
    ],
  };
}

function peerView(name) {
  const peer = findRow(cluster.peers, "BGPPeer", name);
  const sessions = [...cluster.nodes.values()].flatMap(node => node.sessions).filter(session => session.peer === name)
    .sort((a, b) => a.node.localeCompare(b.node, "en", { numeric: true }));
  const advertised = [...cluster.services.values()].filter(service => service.peers.includes(name)).length;
  return {
    title: [icon(peer.level), `BGP peer ${name}`],
    body: [
      problemsOf(peer),
      element("dl", {}, definitions([
        ["Router", peer.router], ["State", sessionCount(peer)], ["Advertised", plural(advertised, "Service")],
      ])),
      list("Sessions", sessions.map(sessionItem)),
      list("History", historyLines(peer.changes), "timeline"),
    ],
  };
}

function checksView() {
  const results = cluster.checks.map(({ name, level }) => [name, [icon(level), CHECK_RESULTS[level]]]);
  return { title: "Checks", body: element("dl", {}, definitions(results)) };
}

async function helpView(code) {
  const content = await troubleshootingSection(code);
  return { title: `Troubleshooting: ${code}`, body: element("div", { className: "document" }, content) };
}

addEventListener("hashchange", renderDetails);
// On a narrow screen the view would cover the table that was just filtered.
addEventListener("filter", closeDetails);
byId("close").onclick = event => {
  event.preventDefault();
  closeDetails();
};
