// The whole story of a Service, an address or a node, beside the map; which one is said by the hash of the page's address.
import { element, fill } from "./dom.js";
import { servicesByNode } from "./map.js";
import { ask, known } from "./model.js";
import { drawMove, groupMoves } from "./moves.js";
import { clock, count, link, sign } from "./words.js";

const STEP = 100; // addresses of a node that are shown at once
const panel = document.getElementById("story");
const [title, body] = [panel.querySelector("h2"), panel.querySelector("div")];
let shown = "", limit = STEP;

/** Asks for the story that the address bar names, and draws it where it differs from what is there. */
export async function showStory() {
  const [[kind, name] = []] = new URLSearchParams(location.hash.slice(1)), isAsked = ["service", "address", "node"].includes(kind);
  panel.hidden = !isAsked;
  document.body.classList.toggle("reading", isAsked);
  if (!isAsked) {
    shown = "";
    return;
  }
  const hash = location.hash, isNew = !shown.startsWith(hash + "\n");
  let story;
  try {
    story = await ask(`story?${kind}=${encodeURIComponent(name)}`);
  } catch (problem) {
    if (!isNew && !problem.refused) return; // what is there stays; the page says how old it is
    story = { level: "warning", title: name, text: problem.message };
  }
  if (hash !== location.hash) return;
  if (isNew) limit = STEP;
  const services = kind === "node" ? servicesByNode().get(name) ?? [] : [];
  const all = [hash, limit, JSON.stringify(story), ...services.map(service => service.name + service.level)].join("\n");
  if (all === shown) return;
  shown = all;
  title.replaceChildren(sign(story.level), story.title);
  body.replaceChildren(...parts(story), ...addresses(services));
  if (isNew) {
    panel.scrollTop = 0;
    title.focus({ preventScroll: true });
  }
}

function parts({ text, remedy, facts, rules, others, events, moves }) {
  const list = element("ul", { className: "moves" });
  fill(list, groupMoves(moves ?? []), move => move.id, drawMove);
  return [
    text ? element("p", {}, text) : "",
    remedy ? element("p", { className: "remedy" }, remedy) : "",
    facts?.length ? element("dl", {}, facts.map(fact => [element("dt", {}, fact.name), element("dd", {}, factValue(fact.value))])) : "",
    ...part("Why there", rules, rule => rule),
    ...part("Why not elsewhere", others, other => [link("node", other.node), ": ", other.text]),
    ...(moves?.length ? [element("h3", {}, "Moves"), list] : []),
    ...part("Events", events, event => [clock(event.time), element("div", {}, element("b", {}, event.reason), " ", event.text)], "moves"),
  ].filter(Boolean);
}

function factValue(value) {
  return known.nodes.has(value) ? link("node", value) : /^\d{4}-\d\d-\d\dT[\d:.]+Z$/.test(value) ? clock(value) : value;
}

function part(heading, items, contents, className = "") {
  return items?.length ? [element("h3", {}, heading), element("ul", { className }, items.map(item => element("li", {}, contents(item))))] : [];
}

function addresses(services) {
  const rest = services.length - limit;
  const more = () => {
    limit += 10 * STEP;
    showStory();
  };
  return [
    ...part("Answers for", services.slice(0, limit), service => [element("b", {}, service.addresses.join(" ")), " ", link("service", service.name)]),
    ...(rest > 0 ? [element("button", { onclick: more }, `Show more of ${count(rest)}`)] : []),
  ];
}
