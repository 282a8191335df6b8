// The list of BGP peers.
import { byId, element, renderSection, setContent } from "./dom.js";
import { bySeverityAndName, icon, link, links, number, plural } from "./format.js";
import { cluster } from "./model.js";

const INITIAL_PEERS = 6;
const NAMED_NODES = 3;

export function renderPeers() {
  const peers = [...cluster.peers.values()].sort(bySeverityAndName);
  byId("peers").hidden = peers.length === 0;
  renderSection(byId("peers"), peers, INITIAL_PEERS, peer => peer.name, (row, peer) => setContent(row,
    element("h3", {}, peer.level !== "ok" && icon(peer.level), link("peer", peer.name)),
    element("small", {}, peer.router),
    element("p", {}, sessionCount(peer))));
}

export function sessionCount({ sessions, established, nodesWithoutSpeaker: nodes }) {
  if (!sessions) return "No sessions reported";
  const count = `${number(established)} of ${plural(sessions, "session")} established`;
  if (nodes.length === 0) return count;
  const where = nodes.length > NAMED_NODES ? plural(nodes.length, "node") : links("node", nodes);
  return [count, "; no live speaker on ", where];
}

/** Returns one line about a session. The label names its other end. */
export function sessionSummary({ state, bfd, routes }, label) {
  const isUp = state === "Established";
  return [
    icon(isUp ? "ok" : "error"), label, `: ${isUp ? plural(routes, "route") : "down"}`,
    bfd && `, BFD ${bfd.toLowerCase()}`,
  ];
}
