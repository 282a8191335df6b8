// Builds DOM nodes. Strings always become text nodes; no module parses HTML.

/** Control and formatting characters, except the line feed. Some of them could reorder or hide the text nearby. */
const INVISIBLE = /(?!\n)[\p{Cc}\p{Cf}]/gu;
const SHOW_MORE_STEP = 100;

export const byId = id => document.getElementById(id);

/** Replaces the children of an element. Nested arrays are flattened, and false, null and "" are skipped. */
export function setContent(parent, ...children) {
  const escape = character => `\\u${character.codePointAt(0).toString(16).padStart(4, "0")}`;
  parent.replaceChildren(...children.flat(Infinity).filter(Boolean)
    .map(child => (typeof child === "string" ? child.replace(INVISIBLE, escape) : child)));
  return parent;
}

/** Creates an element with the given properties, and children as in setContent. */
export function element(tag, properties = {}, ...children) {
  return setContent(Object.assign(document.createElement(tag), properties), children);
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
