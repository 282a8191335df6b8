// Entry point: renders the header and each section whenever the cluster changes.
import { closeDetails, renderDetails } from "./details.js";
import { byId, setContent } from "./dom.js";
import { age, command, CONTEXT, definitions, icon, link, plural } from "./format.js";
import { renderHistory } from "./history.js";
import { cluster, connection, poll } from "./model.js";
import { renderNodes } from "./nodes.js";
import { renderPeers } from "./peers.js";
import { renderPools } from "./pools.js";
import { renderProblems } from "./problems.js";
import { renderServices } from "./services.js";

/** How long polls may fail before the page marks its data as stale. */
const STALE_AFTER_MILLIS = 3000;

/** Skips equal content, which a screen reader would announce again. */
function update(target, value, render) {
  const signature = JSON.stringify(value);
  if (target.signature !== signature) setContent(target, render());
  target.signature = signature;
}

function renderHeader() {
  const { health, installation, services, nodes, checks } = cluster;
  update(byId("installation"), installation, () => definitions([
    ["Context", CONTEXT], ["Namespace", installation.namespace], ["Class", installation.loadBalancerClass],
    ["Version", installation.version],
  ]));
  byId("health").className = health.level;
  update(document.querySelector("h1"), health, () => [icon(health.level), health.headline]);
  const summary = `${plural(services.size, "Service")}, ${plural(nodes.size, "node")}, `;
  const passed = `${checks.filter(check => check.level === "ok").length} of ${plural(checks.length, "check")} passed`;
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
  renderDetails();
  renderConnection();
}

function renderConnection() {
  const dataAge = performance.now() - connection.lastResponse;
  const isStale = connection.error !== "" && dataAge > STALE_AFTER_MILLIS;
  document.body.classList.toggle("stale", isStale);
  byId("stale").hidden = !isStale;
  document.title = [isStale ? "Disconnected" : cluster.health?.headline, CONTEXT, "metallb-java"]
    .filter(Boolean).join(" · ");
  if (!isStale) return;
  setContent(byId("stale-title"), connection.error, cluster.health && ` The data below is ${age(dataAge)} old.`);
  const text = connection.command.replace(/\d+$/, port => (port === location.port ? port : `${location.port}:${port}`));
  update(byId("stale-command"), text, () => command(text));
}

addEventListener("keydown", event => {
  if (event.key === "/" && !event.target.matches("input, select")) {
    event.preventDefault();
    byId("search").focus();
  } else if (event.key === "Escape") {
    closeDetails();
  }
});
setInterval(renderConnection, 500);
poll(render);
