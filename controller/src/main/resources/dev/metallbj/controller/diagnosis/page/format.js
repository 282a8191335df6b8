// Formats numbers, times, severities, links and commands.
import { element, verbatim } from "./dom.js";
import { localTime } from "./time.js";

const ICONS = { error: "✕", warning: "!", unknown: "?", note: "i", ok: "✓" };
const SEVERITY_ORDER = Object.keys(ICONS);
const COPIED_NOTICE_MILLIS = 2000;

/** The kubeconfig context, which only the client knows. `kubectl metallb ui` passes it in the URL. */
export const CONTEXT = new URLSearchParams(location.search).get("context");

const NUMBER = new Intl.NumberFormat("en");

export const number = value => NUMBER.format(value);

/** Returns "1 node" or "1,234 nodes". */
export const plural = (count, noun) => `${number(count)} ${noun}${count === 1 ? "" : "s"}`;

/** Returns a key that sorts "node-9" before "node-10". */
export const naturalKey = text => text.replace(/\d+/g, digits => digits.padStart(10, "0"));

export const compare = (a, b) => (a < b ? -1 : a > b ? 1 : 0);

/** Returns 0 for the most severe level. */
export const severityRank = level => SEVERITY_ORDER.indexOf(level);

export const bySeverityAndName = (a, b) =>
  severityRank(a.level) - severityRank(b.level) || compare(naturalKey(a.name), naturalKey(b.name));

/** Returns the icon of a level. Screen readers announce the level's name. */
export const icon = level =>
  element("span", { className: `icon ${level}`, role: "img", ariaLabel: level }, ICONS[level]);

/** The states that would be misleading next to the icon of a problem. */
const WORKING_STATES = ["Announced", "Announcing", "Ready"];

/** Returns the state of a Service or node. If it works despite a problem, the label is the problem's title. */
export function stateLabel({ level, status, problems }, findings) {
  const worst = problems.map(id => findings.get(id)).filter(Boolean)
    .sort((a, b) => severityRank(a.level) - severityRank(b.level))[0];
  // In a Service's row, "Node down" would stand beside the announcing node, which is another one.
  const title = status === "Announced" && worst?.code === "node-down" ? "Endpoint on a failed node" : worst?.title;
  const text = title && WORKING_STATES.includes(status) ? title : statusText(status);
  return element("span", { className: `state ${level}` }, icon(level), text);
}

/** Writes "NotAnnounced" as "Not announced". */
export const statusText = status => status.replace(/(?<=.)[A-Z]/g, letter => ` ${letter.toLowerCase()}`);

/** Returns a link that opens the details view of an object. */
export const link = (kind, name, content = name) =>
  element("a", { href: `#${kind}=${encodeURIComponent(name)}` }, content);

/** Returns comma-separated links. */
export const links = (kind, names) => names.map((name, index) => [index > 0 && ", ", link(kind, name)]);

/** Returns a definition list from [term, value] pairs, without those that have no value. */
export const definitions = pairs => pairs.filter(([, value]) => value && value.length !== 0)
  .map(([term, value]) => element("div", { key: term }, element("dt", {}, term), element("dd", {}, value)));

/** Returns a date and time in the browser's time zone. */
export const timestamp = time => element("time", { dateTime: time }, localTime(time));

/** Returns a duration as kubectl writes ages: "45s", "5m", "3h" or "12d". */
export function age(millis) {
  const seconds = Math.max(0, Math.floor(millis / 1000));
  if (seconds < 120) return `${seconds}s`;
  if (seconds < 2 * 3600) return `${Math.floor(seconds / 60)}m`;
  return seconds < 2 * 86400 ? `${Math.floor(seconds / 3600)}h` : `${Math.floor(seconds / 86400)}d`;
}

/** Makes each kubectl and helm call in a command line use the page's context. A plugin's name must precede all flags. */
function inContext(text) {
  if (!CONTEXT) return text;
  const quoted = /^[\w.@:/-]+$/.test(CONTEXT) ? CONTEXT : `'${CONTEXT.replace(/\p{Cc}/gu, "").replaceAll("'", "'\\''")}'`;
  return text.replace(/(?<=^|\| |\$\(|&& )(kubectl metallb|kubectl|helm)(?= )/gm, program =>
    `${program} --${program === "helm" ? "kube-" : ""}context=${quoted}`);
}

/** Returns a command in monospace, with a button that copies it. */
export function command(line) {
  const words = inContext(line).split(/(\s+)/).map(word => (word.trim() ? element("span", {}, verbatim(word)) : word));
  return element("span", { className: "command" },
    element("code", {}, words), element("button", { onclick: copyCommand }, "Copy"));
}

async function copyCommand({ currentTarget: button }) {
  const code = button.previousSibling;
  try {
    await navigator.clipboard.writeText(code.textContent);
    button.textContent = "Copied";
  } catch {
    getSelection().selectAllChildren(code);
    button.textContent = "Selected";
  }
  setTimeout(() => (button.textContent = "Copy"), COPIED_NOTICE_MILLIS);
}

/** Formats a fix from the controller, in which commands are between backticks. A period after one is dropped. */
export const withCommands = text =>
  text.split(/`([^`]+)`\.?/).map((part, index) => (index % 2 ? command(part) : part));
