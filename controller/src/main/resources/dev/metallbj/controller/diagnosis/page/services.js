// The Services table. Its filters, sort order and page are kept in the URL's query, so that a view can be shared.
import { byId, element, patchContent, renderList, setContent } from "./dom.js";
import {
  age, compare, link, links, naturalKey, number, plural, severityRank, stateLabel, statusText,
} from "./format.js";
import { cluster } from "./model.js";
import { isCompleteIp, matchRank, parseSearch } from "./search.js";
import { localTime } from "./time.js";

const PAGE_SIZE = 50;
const NAMED_NODES = 3;
/** A cell wraps only if it has more characters than this, which is the length of an IPv4 address. */
const SHORT_TEXT_LENGTH = 15;

/** For each column: its heading, the key by which it sorts, and the content of a cell. */
const COLUMNS = {
  namespace: { title: "Namespace", key: service => service.nameKey, cell: service => service.namespace },
  name: {
    title: "Name",
    key: service => naturalKey(service.shortName),
    cell: service => link("service", service.name, service.shortName),
  },
  ip: {
    title: "External IP",
    key: service => service.ipKey,
    cell: service => service.addresses.length > 0 && element("span", { className: "ip" }, service.addresses.join("\n")),
  },
  pool: {
    title: "Pool",
    key: service => naturalKey(service.pool),
    cell: service => service.pool && link("pool", service.pool),
  },
  node: { title: "Announced by", key: service => naturalKey(service.nodes.join()), cell: announcers },
  state: {
    title: "State",
    key: service => severityRank(service.level) + service.status,
    cell: service => stateLabel(service, cluster.findings),
  },
  reason: { title: "Reason", key: service => service.text, cell: reason },
  age: {
    title: "Age",
    key: service => -Date.parse(service.created) || 0,
    cell: ({ created }) => created
      && element("time", { dateTime: created, title: localTime(created) }, ageSince(created)),
  },
};

/** For each drop-down filter: the text of its first option, and a Service's values. */
const FILTERS = {
  namespace: { all: "All namespaces", values: service => [service.namespace] },
  pool: { all: "All pools", values: service => [service.pool] },
  node: { all: "All nodes", values: service => service.nodes },
  state: { all: "All states", values: service => [service.status], label: statusText },
};

const section = byId("services");
let query = new URLSearchParams(location.search);
let page = 0;
let matches = [];

const parameter = name => query.get(name) ?? "";
const search = () => parseSearch(parameter("search"));
const ageSince = time => age(Date.now() + cluster.clockOffset - Date.parse(time));

/** Returns the sort column, and 1 or -1 for its direction. By default, Services with a problem come first. */
function sortOrder() {
  const column = parameter("sort").replace(/^-/, "");
  return Object.hasOwn(COLUMNS, column) ? [column, parameter("sort") === column ? 1 : -1] : ["state", 1];
}

/** Replaces the filters, and scrolls to the table. */
export function filterServices(filters) {
  query = new URLSearchParams({ sort: parameter("sort"), context: parameter("context") });
  changeQuery(filters);
  section.scrollIntoView({ block: "nearest" });
  section.dispatchEvent(new Event("filter", { bubbles: true }));
}

/** Returns to the first page, unless the changes name another. */
function changeQuery(changes) {
  const parameters = { ...Object.fromEntries(query), page: "", ...changes };
  query = new URLSearchParams(Object.entries(parameters).filter(([, value]) => value));
  history.replaceState(null, "", `${location.pathname}${query.size ? `?${query}` : ""}${location.hash}`);
  renderServices();
}

export function renderServices() {
  const services = [...cluster.services.values()];
  matches = searchAndSort(filtered(services));
  // The URL keeps a page that does not exist, because more Services may still be loading.
  page = Math.max(0, Math.min(parseInt(parameter("page"), 10) || 1, Math.ceil(matches.length / PAGE_SIZE)) - 1);
  const rows = matches.slice(page * PAGE_SIZE, (page + 1) * PAGE_SIZE);
  renderList(section.querySelector("tbody"), rows, service => service.name, renderRow, "tr");
  renderControls(services);
  renderPager(rows.length);
}

function filtered(services) {
  const selected = Object.entries(FILTERS).filter(([name]) => parameter(name))
    .map(([name, { values }]) => [values, parameter(name)]);
  const problem = parameter("problem");
  return services.filter(service => selected.every(([values, wanted]) => values(service).includes(wanted))
    && (!problem || service.problems.includes(problem) || service.notes.includes(problem)));
}

/** Returns the Services that match the search: the best matches first, and equal ones in the selected order. */
function searchAndSort(services) {
  const [[column, direction], wanted] = [sortOrder(), search()];
  return services.map(service => ({ service, rank: matchRank(wanted, service), key: COLUMNS[column].key(service) }))
    .filter(({ rank }) => rank >= 0)
    .sort((a, b) =>
      a.rank - b.rank || direction * compare(a.key, b.key) || compare(a.service.nameKey, b.service.nameKey))
    .map(({ service }) => service);
}

function renderRow(row, service) {
  setContent(row, Object.values(COLUMNS).map(({ cell }) => element("td", {}, cell(service) || "–")));
  for (const cell of row.cells) {
    cell.classList.toggle("long", cell.textContent.split("\n").some(line => line.length > SHORT_TEXT_LENGTH));
  }
}

function reason({ text }) {
  return text && element("small", { className: "reason", title: text }, text);
}

function announcers({ node, routedBy, peers }) {
  if (routedBy.length === 0) return node && link("node", node);
  return [
    node && [link("node", node), "; "],
    "BGP: ", routedBy.length > NAMED_NODES ? plural(routedBy.length, "node") : links("node", routedBy),
    " → ", links("peer", peers),
  ];
}

function renderControls(services) {
  for (const [name, { all, values, label = String }] of Object.entries(FILTERS)) {
    const select = section.querySelector(`select[name=${name}]`);
    const options = [...new Set(["", parameter(name), ...services.flatMap(values)])]
      .sort((a, b) => compare(naturalKey(a), naturalKey(b)));
    renderList(select, options, String,
      (option, value) => setContent(Object.assign(option, { value }), value ? label(value) : all), "option");
    if (select.value !== parameter(name)) select.value = parameter(name);
  }
  if (byId("search").value !== parameter("search")) byId("search").value = parameter("search");
  byId("clear-filters").hidden = !["search", "problem", ...Object.keys(FILTERS)].some(parameter);
  const [column, direction] = sortOrder();
  for (const heading of section.querySelectorAll("th")) {
    heading.ariaSort = heading.dataset.column !== column ? null : direction > 0 ? "ascending" : "descending";
  }
}

function renderPager(shown) {
  const first = page * PAGE_SIZE;
  const isPaged = matches.length > PAGE_SIZE;
  const finding = cluster.findings.get(parameter("problem")) ?? cluster.notes.get(parameter("problem"));
  const kind = finding?.level === "note" ? "note" : "problem";
  const problem = parameter("problem") && (finding?.title ?? "resolved");
  const text = (isPaged ? `${number(first + 1)}–${number(first + shown)} of ` : "")
    + plural(matches.length, "Service") + (problem && ` with the ${kind}: ${problem}`);
  const ip = searchedIp();
  const isUnlisted = ip && !matches[0]?.addresses.includes(ip);
  patchContent(byId("matches"), text, isUnlisted && [". ", link("address", ip, `Look up ${ip}`)]);
  Object.assign(byId("previous-page"), { hidden: !isPaged, disabled: page === 0 });
  Object.assign(byId("next-page"), { hidden: !isPaged, disabled: first + shown >= matches.length });
}

/** Returns the IP in the search field, or "" if it has none or only a part of a listed one. */
function searchedIp() {
  const wanted = search();
  return isCompleteIp(wanted) || matches.length === 0 ? wanted.ip : "";
}

/** Opens the IP or node that the search field names exactly, or else the first matching Service. */
function openSearchResult() {
  byId("search").select(); // The next search replaces this one, also when the details return the focus to the field.
  const [ip, node] = [searchedIp(), search().terms.find(term => cluster.nodes.has(term))];
  if (ip) link("address", ip).click();
  else if (node) link("node", node).click();
  else if (matches.length > 0) link("service", matches[0].name).click();
}

const turnPage = step => changeQuery({ page: page + step > 0 && page + step + 1 });

setContent(section.querySelector("thead tr"), Object.entries(COLUMNS).map(([column, { title }]) => {
  const onclick = () => changeQuery({ sort: sortOrder().join() === `${column},1` ? `-${column}` : column });
  const heading = element("th", { scope: "col" }, element("button", { onclick }, title));
  heading.dataset.column = column;
  return heading;
}));
byId("filters").addEventListener("input", ({ target }) => changeQuery({ [target.name]: target.value }));
byId("search").addEventListener("keydown", ({ key }) => key === "Enter" && openSearchResult());
byId("clear-filters").onclick = () => filterServices({});
byId("previous-page").onclick = () => turnPage(-1);
byId("next-page").onclick = () => turnPage(1);
// The back button can return to a history entry with other filters.
addEventListener("popstate", () => {
  query = new URLSearchParams(location.search);
  renderServices();
});
setInterval(() => section.querySelectorAll("time").forEach(time => {
  const text = ageSince(time.dateTime);
  if (time.textContent !== text) time.textContent = text;
}), 1000);
