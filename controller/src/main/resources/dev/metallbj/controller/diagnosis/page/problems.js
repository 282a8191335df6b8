// The lists of problems and notes. The controller has already grouped them by cause.
import { byId, element, renderSection, setContent } from "./dom.js";
import { compare, link, links, number, severityRank, withCommands } from "./format.js";
import { cluster } from "./model.js";
import { filterServices } from "./services.js";

const INITIAL_PROBLEMS = 5;
const INITIAL_NOTES = 3;
const NAMED_SERVICES = 4;

export function renderProblems() {
  const problems = [...cluster.findings.values()].sort((a, b) =>
    severityRank(a.level) - severityRank(b.level) || b.serviceCount - a.serviceCount || compare(a.id, b.id));
  byId("problems").hidden = problems.length === 0;
  renderSection(byId("problems"), problems, INITIAL_PROBLEMS, problem => problem.id, renderProblem);

  const notes = [...cluster.notes.values()].sort((a, b) => compare(a.id, b.id));
  byId("notes").hidden = notes.length === 0;
  renderSection(byId("notes"), notes, INITIAL_NOTES, note => note.id, renderProblem);
}

/** Renders a problem's message, fix and affected Services, with a link to its troubleshooting section. */
export function renderProblem(card, { id, code, level, title, text, remedy, services, serviceCount }) {
  const named = services.slice(0, NAMED_SERVICES);
  const others = serviceCount - named.length;
  const showAll = { className: "link", onclick: () => filterServices({ problem: id }) };
  card.className = `problem ${level}`;
  return setContent(card,
    element("h3", {}, element("span", { className: "severity" }, level.toUpperCase()), title,
      link("help", code, "Troubleshooting")),
    element("p", {}, text),
    remedy && element("p", { className: "fix" }, element("b", {}, "Fix: "), withCommands(remedy)),
    named.length > 0 && element("p", { className: "affected" }, "Affects ", links("service", named),
      others > 0 && [" and ", element("button", showAll, `${number(others)} more`)]));
}
