// How numbers, times, levels and links are written.
import { element } from "./dom.js";

const LEVELS = { error: "✕", warning: "!", ok: "✓" };

const NUMBER = new Intl.NumberFormat("en");
const TIME = { hour: "2-digit", minute: "2-digit", second: "2-digit" };
const TODAY = new Intl.DateTimeFormat("en-GB", TIME);
const BEFORE = new Intl.DateTimeFormat("en-GB", { day: "numeric", month: "short", ...TIME });

export const count = number => NUMBER.format(number);

/** "1 node", "1,234 nodes". */
export const counted = (number, thing) => `${count(number)} ${thing}${number === 1 ? "" : "s"}`;

/** The sign of a level, which a screen reader says as a word. */
export const sign = level => element("span", { className: `sign ${level}`, role: "img", ariaLabel: level }, LEVELS[level]);

/** Leads to the story of a service, an address or a node. */
export const link = (kind, name, contents = name) => element("a", { href: `#${kind}=${encodeURIComponent(name)}` }, contents);

/** The time of day where the reader is, with the date when that is not today. */
export function clock(time) {
  const date = new Date(time), format = date.toDateString() === new Date().toDateString() ? TODAY : BEFORE;
  return element("time", { dateTime: time, title: date.toString() }, format.format(date));
}

/** "43 s", "5 min", "3 days". */
export function age(millis) {
  const seconds = Math.round(millis / 1000);
  return seconds < 90 ? `${seconds} s` : seconds < 5400 ? `${Math.round(seconds / 60)} min`
    : seconds < 129600 ? `${Math.round(seconds / 3600)} h` : `${Math.round(seconds / 86400)} days`;
}
