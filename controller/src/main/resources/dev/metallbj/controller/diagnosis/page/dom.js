// Builds DOM nodes. Strings always become text nodes; no module parses HTML.
import { withLocalTimes } from "./time.js";

/** Control and formatting characters, except the line feed. Some of them could reorder or hide the text nearby. */
const INVISIBLE = /(?!\n)[\p{Cc}\p{Cf}]/gu;
const SHOW_MORE_STEP = 100;

export const byId = id => document.getElementById(id);

/** Returns a text node whose times are not converted, for example for a command. */
export function verbatim(text) {
  const escape = character => `\\u${character.codePointAt(0).toString(16).padStart(4, "0")}`;
  return new Text(text.replace(INVISIBLE, escape));
}

/**
 * Replaces the children of an element. Nested arrays are flattened, and false, null and "" are skipped. Times in
 * strings are converted to the browser's time zone.
 */
export function setContent(parent, ...children) {
  parent.replaceChildren(...children.flat(Infinity).filter(Boolean)
    .map(child => (typeof child === "string" ? verbatim(withLocalTimes(child)) : child)));
  return parent;
}

/** Creates an element with the given properties, and children as in setContent. */
export function element(tag, properties = {}, ...children) {
  return setContent(Object.assign(document.createElement(tag), properties), children);
}

/**
 * Has the result of setContent, but changes only the nodes that differ, which preserves the keyboard focus, a text
 * selection and the scroll position. An element with a "key" property only takes the place of one with the same key.
 */
export function patchContent(parent, ...children) {
  patchChildren(parent, [...element("div", {}, children).childNodes]);
}

function patchChildren(parent, wanted) {
  const unused = [...parent.childNodes];
  const take = matches => {
    const index = unused.findIndex(matches);
    return index < 0 ? null : unused.splice(index, 1)[0];
  };
  const reused = wanted.map(node => take(old => old.key === node.key && old.isEqualNode(node)))
    .map((equal, i) => equal ?? take(old => old.key === wanted[i].key && old.nodeName === wanted[i].nodeName));
  unused.forEach(old => old.remove());
  let next = parent.firstChild;
  wanted.forEach((node, i) => {
    if (reused[i]) patchNode(reused[i], node);
    if (next && reused[i] === next) next = next.nextSibling;
    else parent.insertBefore(reused[i] ?? node, next);
  });
}

function patchNode(old, node) {
  if (node instanceof Text) {
    if (old.data !== node.data) old.data = node.data;
    return;
  }
  if (old.open) node.open = true; // The user has expanded a "details" element.
  old.getAttributeNames().filter(name => !node.hasAttribute(name)).forEach(name => old.removeAttribute(name));
  for (const { name, value } of node.attributes) {
    // The Content Security Policy forbids setting "style" as an attribute.
    if (name === "style") old.style.cssText = value;
    else if (old.getAttribute(name) !== value) old.setAttribute(name, value);
  }
  old.onclick = node.onclick;
  patchChildren(old, [...node.childNodes]);
}

/**
 * Gives a container one child per item. A child is rendered again only when its item changes, so that updates do not
 * disturb the keyboard focus or a text selection.
 */
export function renderList(container, items, keyOf, render, tag = "li") {
  const wanted = new Map(items.map(item => [keyOf(item), item]));
  const existing = new Map();
  for (const child of [...container.children]) {
    if (wanted.has(child.key)) existing.set(child.key, child);
    else child.remove();
  }
  let next = container.firstElementChild;
  for (const [key, item] of wanted) {
    const child = existing.get(key) ?? element(tag, { key });
    const signature = JSON.stringify(item);
    if (child.signature !== signature) render(child, item);
    child.signature = signature;
    if (child === next) next = next.nextElementSibling;
    else container.insertBefore(child, next);
  }
}

/** Renders the first items into the list of a section, followed by a button that shows more. */
export function renderSection(section, items, initialLimit, keyOf, render) {
  const limit = section.limit ?? initialLimit;
  const more = Math.min(items.length - limit, SHOW_MORE_STEP);
  renderList(section.querySelector("ul"), items.slice(0, limit), keyOf, render);
  section.button ??= section.appendChild(element("button", { className: "more" }));
  section.button.hidden = more <= 0;
  section.button.textContent = `Show ${more} more`;
  section.button.onclick = () => {
    section.limit = limit + more;
    renderSection(section, items, initialLimit, keyOf, render);
  };
}
