// The list of BGP peers.
import { byId, element, renderSection, setContent } from "./dom.js";
import { bySeverityAndName, icon, link, number, plural } from "./format.js";
import { cluster } from "./model.js";

const INITIAL_PEERS = 6;

export function renderPeers() {
  const peers = [...cluster.peers.values()].sort(bySeverityAndName);
  byId("peers").hidden = peers.length === 0;
  renderSection(byId("peers"), peers, INITIAL_PEERS, peer => peer.name, (row, peer) => setContent(row,
    element("h3", {}, peer.level !== "ok" && icon(peer.level), link("peer", peer.name)),
    element("small", {}, peer.router),
    element("p", {}, sessionCount(peer))));
}

export const sessionCount = ({ sessions, established }) =>
  (sessions ? `${number(established)} of ${plural(sessions, "session")} established` : "No sessions reported");

/** Returns one line about a session. The label names its other end. */
export function sessionSummary({ state, bfd, routes }, label) {
  const isUp = state === "Established";
  return [
    icon(isUp ? "ok" : "error"), label, `: ${isUp ? plural(routes, "route") : "down"}`,
    bfd && `, BFD ${bfd.toLowerCase()}`,
  ];
}
