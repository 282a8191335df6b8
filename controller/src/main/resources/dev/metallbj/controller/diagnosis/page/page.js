// Entry point: renders the header and each section whenever the cluster changes.
import { closeDetails, refreshDetailsIfDue, renderDetails, renderDetailsAge } from "./details.js";
import { byId, setContent } from "./dom.js";
import { age, command, CONTEXT, definitions, icon, link, plural } from "./format.js";
import { renderHistory } from "./history.js";
import { cluster, connection, isStale, millisSince, poll } from "./model.js";
import { renderNodes } from "./nodes.js";
import { renderPeers } from "./peers.js";
import { renderPools } from "./pools.js";
import { renderProblems } from "./problems.js";
import { renderServices } from "./services.js";

const UNKNOWN_HEALTH = { level: "unknown", headline: "Status unknown" };

/** Skips equal content, which a screen reader would announce again. */
function update(target, value, render) {
  const signature = JSON.stringify(value);
  if (target.signature !== signature) setContent(target, render());
  target.signature = signature;
}

const knows = topic => !cluster.incomplete.includes(topic);

/** Hides the sections that would present unloaded data as an empty cluster. */
function hideUnknownSections() {
  for (const id of ["summary", "services", "columns"]) byId(id).hidden = !knows("services");
  byId("nodes").hidden = !knows("services") || (!knows("nodes") && cluster.nodes.size === 0);
  byId("history").hidden = !knows("events") && !byId("history").querySelector("li");
}

function renderHeader() {
  const { installation, services, nodes, checks } = cluster;
  update(byId("installation"), installation, () => definitions([
    ["Context", CONTEXT], ["Namespace", installation.namespace], ["Class", installation.loadBalancerClass],
    ["Version", installation.version],
  ]));
  const summary = `${plural(services.size, "Service")}, ${knows("nodes") ? `${plural(nodes.size, "node")}, ` : ""}`;
  const passedCount = checks.filter(({ level }) => level === "ok" || level === "note").length;
  const passed = `${passedCount} of ${plural(checks.length, "check")} passed`;
  update(byId("summary"), summary + passed, () => [summary, link("checks", "all", passed)]);
}

function render() {
  document.querySelector("main").hidden = false;
  renderHeader();
  renderProblems();
  renderNodes();
  renderServices();
  renderHistory();
  renderPools();
  renderPeers();
  hideUnknownSections();
  renderDetails();
}

/** Renders everything that depends on the age of the data. */
function renderHealth() {
  const isUnknown = isStale();
  const health = isUnknown ? UNKNOWN_HEALTH : cluster.health;
  const isDisconnected = isUnknown && connection.error !== "";
  // A hidden tab does not poll, and the browser may stop its timers before the data is stale.
  const title = isDisconnected ? "Disconnected" : (document.hidden ? UNKNOWN_HEALTH : health).headline;
  document.title = [title, CONTEXT, "metallb-java"].filter(Boolean).join(" · ");
  document.body.classList.toggle("stale", isUnknown);
  if (cluster.health) {
    byId("health").className = health.level;
    update(document.querySelector("h1"), health, () => [icon(health.level), health.headline]);
  }
  byId("stale").hidden = !isDisconnected;
  if (isDisconnected) renderDisconnected();
  renderDetailsAge();
}

function renderDisconnected() {
  setContent(byId("stale-title"), connection.error,
    cluster.health && ` The data below is ${age(millisSince(connection.lastResponse))} old.`);
  const text = connection.command.replace(/\d+$/, port => (port === location.port ? port : `${location.port}:${port}`));
  update(byId("stale-command"), text, () => command(text));
}

/** A slash is part of names such as "shop/web", but no search begins with one. */
const takesSlash = field => field.matches("select")
  || (field.matches("input") && field.selectionEnd - field.selectionStart < field.value.length);

addEventListener("keydown", event => {
  if (event.key === "/" && !takesSlash(event.target)) {
    event.preventDefault();
    byId("search").focus();
    byId("search").select();
  } else if (event.key === "Escape") {
    closeDetails();
  }
});
document.addEventListener("visibilitychange", renderHealth);
setInterval(renderHealth, 500);
poll(render, () => {
  renderHealth();
  refreshDetailsIfDue();
});
