// BGP peers, their sessions, and what happened to them.
import { element } from "./dom.js";
import { known } from "./model.js";
import { clock, count, counted, sign } from "./words.js";

const CHANGES = { SessionUp: "session up", SessionDown: "session down", SessionRefused: "session refused", SessionExists: "another program has the session" };

/** A line of a node's card. */
export function sessionLine({ peer, state, bfd, routes, reason }) {
  const isUp = state === "Established";
  return element("p", { title: reason }, sign(isUp ? "ok" : "error"), `BGP to ${peer}: ${isUp ? counted(routes, "route") : "down"}`, bfd && `, BFD ${bfd.toLowerCase()}`);
}

export function drawPeer(row, { name, level, router, sessions, established }) {
  row.className = level;
  row.replaceChildren(element("h3", {}, level === "ok" ? "" : sign(level), name), element("small", {}, router),
    element("p", {}, sessions ? `${count(established)} of ${counted(sessions, "session")} up` : "No session is reported."));
}

/** Of all peers, each with an id as a group of moves has. */
export const sessionChanges = () => [...known.peers.values()].flatMap(peer => peer.changes).map(change => ({ ...change, id: Object.values(change).join() }));

export function drawChange(row, { time, peer, reason, text }) {
  row.replaceChildren(clock(time), element("div", {}, element("b", {}, peer), ` ${CHANGES[reason] ?? reason} `, element("small", {}, text)));
}
