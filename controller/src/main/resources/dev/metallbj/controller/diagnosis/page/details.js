// The details view beside the page. The URL's fragment selects its subject, for example #service=shop%2Fweb.
import { byId, element, patchContent, setContent } from "./dom.js";
import { age, definitions, icon, link, plural, timestamp, withCommands } from "./format.js";
import { troubleshootingSection } from "./help.js";
import { historyLines } from "./history.js";
import { cluster, connection, get, isStale, millisSince, REQUEST_TIMEOUT_MILLIS, RequestError } from "./model.js";
import { sessionCount, sessionSummary } from "./peers.js";
import { poolUsage } from "./pools.js";
import { renderProblem } from "./problems.js";
import { filterServices } from "./services.js";

const CHECK_RESULTS = {
  ok: "passed", note: "passed, with a note", warning: "warning", error: "failed", unknown: "unknown",
};
/** Endpoints and Events can change while the overview does not. Each refresh of a Service costs an API request. */
const REFRESH_INTERVAL_MILLIS = 10000;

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
/** The open view, or null. Its times are from Date.now(), and "error" is why its last request got no response. */
let current = null;
let opener = null;

/** Shows the view that the URL selects, and loads its content again. */
export function renderDetails() {
  const [[kind, name] = []] = new URLSearchParams(location.hash.slice(1));
  const isOpen = Object.hasOwn(VIEWS, kind) && cluster.health !== null;
  if (isOpen && panel.hidden) opener = document.activeElement;
  panel.hidden = !isOpen;
  document.body.classList.toggle("with-details", isOpen);
  if (!isOpen) {
    if (current) opener?.focus({ preventScroll: true });
    current = null;
    return;
  }
  if (current?.hash !== location.hash) {
    current = { hash: location.hash, kind, name, requested: 0, loaded: 0, error: "" };
    setContent(title, name);
    setContent(body, "Loading…");
    renderDetailsAge();
    panel.scrollTop = 0;
    title.focus({ preventScroll: true });
  }
  load(current);
}

export function refreshDetailsIfDue() {
  if (current && millisSince(current.requested) >= REFRESH_INTERVAL_MILLIS) load(current);
}

/** A view has at most one request in flight, however often the cluster changes. */
async function load(view) {
  view.needsReload = view.isLoading;
  if (view.isLoading) return;
  Object.assign(view, { isLoading: true, requested: Date.now() });
  let content;
  try {
    content = await VIEWS[view.kind](view.name);
    Object.assign(view, { loaded: view.requested, error: "" });
  } catch (e) {
    // An error response replaces the content. Without a response, the old content stays, and a notice shows its age.
    if (e instanceof RequestError) Object.assign(view, { loaded: view.requested, error: "" });
    else view.error = e.message;
    if (!view.error || !view.loaded) content = { title: [icon("unknown"), view.name], body: e.message };
  }
  view.isLoading = false;
  if (view !== current) return;
  if (content) {
    patchContent(title, content.title);
    patchContent(body, content.body);
  }
  renderDetailsAge();
  if (view.needsReload) load(view);
}

/** Marks the view if its content is old. On a narrow screen, it covers the page's own notice. */
export function renderDetailsAge() {
  if (!current) return;
  const { loaded } = current;
  const error = loaded > 0 && (current.error || (isStale() && connection.error));
  const isOverdue = loaded > 0 && millisSince(loaded) > REFRESH_INTERVAL_MILLIS + REQUEST_TIMEOUT_MILLIS;
  panel.classList.toggle("stale", Boolean(error) || isOverdue);
  byId("details-stale").hidden = !error;
  // Some views are built from the overview, so they are as old as its data.
  const contentAge = millisSince(Math.min(loaded, connection.lastResponse));
  if (error) patchContent(byId("details-stale"), `${error} This view is ${age(contentAge)} old.`);
}

/** Closes the view without scrolling the page, which an empty fragment would do. */
export function closeDetails() {
  if (panel.hidden) return;
  history.pushState(null, "", location.pathname + location.search);
  renderDetails();
}

const list = (heading, items, className = "") =>
  items.length > 0 && element("section", { key: heading },
    element("h3", {}, heading), element("ul", { className }, items));
const item = (...content) => element("li", {}, content);
const problemCards = problems =>
  problems.filter(Boolean).map(problem => renderProblem(element("div", { key: problem.id }), problem));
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
  const details = JSON.parse(await get(`story?${kind}=${encodeURIComponent(name)}`));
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
  return cluster.nodes.has(value) ? link("node", value) : value;
}

function findRow(rows, kind, name, topic) {
  if (rows.has(name)) return rows.get(name);
  throw new RequestError(`${kind} "${name}" ${cluster.incomplete.includes(topic) ? "has not been loaded" : "not found"}`);
}

function poolView(name) {
  const pool = findRow(cluster.pools, "IPAddressPool", name, "services");
  const mayHaveOthers = ["advertisements", "speaker_pods", "bgp"].some(topic => cluster.incomplete.includes(topic));
  return {
    title: [icon(pool.level), `Pool ${name}`],
    body: [
      problemsOf(pool),
      element("dl", {}, definitions([
        ["Addresses", element("span", { className: "ip" }, pool.ranges.join("\n"))],
        ["Auto-assign", pool.autoAssign ? "Yes" : "No"],
        ["Advertisements", pool.advertisements.join(", ") || (mayHaveOthers ? "Unknown" : "None")],
      ])),
      poolUsage(pool),
      servicesButton({ pool: name }, service => service.pool === name),
    ],
  };
}

function peerView(name) {
  const peer = findRow(cluster.peers, "BGPPeer", name, "bgp");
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

// Unlike "hashchange", this also fires if Back or Forward changes the query together with the fragment.
addEventListener("popstate", renderDetails);
// On a narrow screen the view would cover the table that was just filtered.
addEventListener("filter", closeDetails);
byId("close").onclick = event => {
  event.preventDefault();
  closeDetails();
};
