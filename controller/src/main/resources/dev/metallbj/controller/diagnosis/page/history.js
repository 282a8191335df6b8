// The history of IP moves and BGP session changes. Related entries share one line.
import { byId, element, patchContent, renderSection } from "./dom.js";
import { compare, link, links, naturalKey, plural, timestamp } from "./format.js";
import { cluster } from "./model.js";

const INITIAL_LINES = 8;
const NAMED_SERVICES = 3;
/** Entries with the same nodes and cause, or the same peer and reason, are grouped if they are this close in time. */
const GROUP_GAP_MILLIS = 5000;

const CAUSES = { rules: "", asked: "manual", new: "" };
const FAILURES = {
  failed: ": an IP could not be announced", "not-announced": " not announced", "no-bgp-route": " had no BGP route",
};
const SESSION_CHANGES = {
  SessionUp: "established", SessionDown: "down", SessionRefused: "rejected", SessionExists: "already in use",
};

export function renderHistory() {
  const changes = [...cluster.peers.values()].flatMap(peer => peer.changes);
  const lines = group([...cluster.moves.values(), ...changes]);
  renderSection(byId("history"), lines, INITIAL_LINES, line => line.key, renderLine);
}

/** Returns the list items for some moves or session changes. */
export const historyLines = entries => group(entries).map(line => renderLine(element("li", { key: line.key }), line));

const millis = entry => entry.epochMillis ?? Date.parse(entry.time);

/** Returns lines of related entries, newest first. */
function group(entries) {
  const lines = [];
  const lastOfKind = new Map();
  const lastOfService = new Map();
  for (const entry of entries.toSorted((a, b) => millis(b) - millis(a))) {
    const kind = (entry.peer ? [entry.peer, entry.reason] : [entry.from, entry.to, entry.cause]).join();
    let line = lastOfKind.get(kind);
    // A session that stays down repeats its Event, so those are grouped until something else happens.
    const isRepeat = entry.peer && line === lines.at(-1);
    // The entries of one Service stay on separate lines, in their order.
    const keepsOrder = line?.index > (lastOfService.get(entry.service) ?? -1);
    if (!keepsOrder || !(isRepeat || millis(line.entries.at(-1)) - millis(entry) < GROUP_GAP_MILLIS)) {
      line = { index: lines.length, entries: [] };
      lines.push(line);
      lastOfKind.set(kind, line);
    }
    line.entries.push(entry);
    // The oldest entry identifies the line, so that it stays open while newer ones join it.
    line.key = `${millis(entry)} ${entry.service} ${kind}`;
    if (entry.service) lastOfService.set(entry.service, line.index);
  }
  return lines;
}

function renderLine(row, { entries }) {
  const [summary, ...notes] = entries[0].peer ? describeSessionChanges(entries) : describeMoves(entries);
  const note = notes.filter(Boolean).join(", ");
  const content = [summary, note && [" ", element("small", {}, `(${note})`)]];
  const services = entries.map(entry => entry.service).filter(Boolean)
    .sort((a, b) => compare(naturalKey(a), naturalKey(b)));
  patchContent(row, timestamp(entries[0].time), services.length > NAMED_SERVICES
    ? element("details", {}, element("summary", {}, content), element("p", {}, links("service", services)))
    : element("div", {}, content));
  return row;
}

function describeMoves(moves) {
  const [{ from, to, cause, text }] = moves;
  const services = moves.map(move => move.service);
  const subject = services.length > NAMED_SERVICES ? plural(services.length, "Service") : links("service", services);
  if (cause === "ip-changed") return [[subject, services.length === 1 ? `: ${text}` : " got other IPs"]];
  if (cause === "failed" && from) {
    // Beyond a network split, the node may still have served some clients.
    return [[subject, ` presumed down: ${from} or its speaker was unreachable`], "no other node could take over"];
  }
  if (cause === "resolved") {
    return [[subject, ` reported down${from && ` on ${from}`}, but recovered`], "duration unknown"];
  }
  const failure = FAILURES[cause] ?? ` withdrawn${from && ` from ${from}`}`;
  const action = !to ? failure : from && from !== to ? ` moved from ${from} to ${to}` : ` announced by ${to}`;
  const downtime = Math.max(...moves.map(move => move.silentMillis));
  const down = moves.every(move => move.silentMillis === downtime) ? "down for" : "down for up to";
  return [
    [subject, action],
    to && (CAUSES[cause] ?? cause),
    downtime > 0 && `${down} ${downtime < 1000 ? `${downtime} ms` : `${(downtime / 1000).toFixed(1)} s`}`,
    !to && services.length === 1 && text,
  ];
}

function describeSessionChanges(changes) {
  const [{ peer, reason, text }] = changes;
  return [
    ["BGP session with ", link("peer", peer), ` ${SESSION_CHANGES[reason] ?? reason}`],
    changes.length > 1 ? `${plural(changes.length, "Event")}, the latest: ${text}` : text,
  ];
}
