// Elements from data. What users wrote only ever becomes text: nothing here, and nobody who uses it, parses HTML.

/** An element with properties and children; a child that is a string is text, one that is empty or null is left out. */
export function element(tag, properties = {}, ...children) {
  const made = Object.assign(document.createElement(tag), properties);
  made.append(...children.flat(Infinity).filter(child => child !== null && child !== undefined && child !== ""));
  return made;
}

/**
 * Gives a list one element for each item, in their order. An element stays the same as long as its key is there, also when it comes from another
 * list with the same `known`, and is only filled again when its item says something else: so a link that has the focus keeps it.
 */
export function fill(list, items, key, contents, known = (list.known ??= new Map())) {
  const wanted = new Map(items.map(item => [key(item), item]));
  for (const old of [...list.children]) {
    if (!wanted.has(old.key)) {
      old.remove();
      if (known === list.known) known.delete(old.key);
    }
  }
  let next = list.firstElementChild;
  for (const [name, item] of wanted) {
    let row = known.get(name);
    if (!row) {
      row = element("li");
      row.key = name;
      known.set(name, row);
    }
    const text = row.item === item ? row.text : JSON.stringify(item);
    if (row.text !== text) contents(row, item);
    Object.assign(row, { item, text });
    if (row === next) next = next.nextElementSibling;
    else list.insertBefore(row, next);
  }
}
