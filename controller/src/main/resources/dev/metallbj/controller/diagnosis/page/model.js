// Keeps a copy of the controller's view of the cluster by polling /overview. Does not touch the DOM.
import { compare, naturalKey } from "./format.js";
import { withLocalTimes } from "./time.js";

const POLL_INTERVAL_MILLIS = 500;
export const REQUEST_TIMEOUT_MILLIS = 5000;
/** How long polls may fail before the data is stale. */
const FAILURE_GRACE_MILLIS = 3000;
/** The age at which data is stale even if no poll has failed. A busy controller may need the whole timeout. */
const MAX_AGE_MILLIS = POLL_INTERVAL_MILLIS + REQUEST_TIMEOUT_MILLIS;
/** The controller sends many Services in batches. After a response with more than this, the next is ready at once. */
const BATCH_THRESHOLD = 1000;
/** How long a Service counts as recently moved. */
export const RECENT_MOVE_MILLIS = 10000;

export const cluster = {
  // The rows of /overview, by name. The problems are called "findings" there, and are keyed by ID. The
  // moves are the entries of the history.
  services: new Map(), nodes: new Map(), pools: new Map(), peers: new Map(), findings: new Map(),
  notes: new Map(), moves: new Map(),
  /** The previous node and the time, by Service, of moves that this page has just observed. */
  recentMoves: new Map(),
  health: null,
  installation: null,
  checks: [],
  /** The kinds of data that the controller has not read completely, such as "nodes". */
  incomplete: [],
  /** The controller's clock minus the browser's, in milliseconds. */
  clockOffset: 0,
};

export const connection = {
  revision: "",
  /** The time of the last successful poll, from Date.now(). */
  lastResponse: 0,
  /** Why the last poll failed, or "". */
  error: "",
  command: "kubectl -n metallb-system port-forward deployment/metallb-controller 7480",
};

/** Uses the wall clock, because performance.now() can stop while a computer sleeps. That clock can also be set back. */
export const millisSince = time => Math.abs(Date.now() - time);

/** Returns whether the data is too old to describe the cluster. */
export const isStale = () =>
  millisSince(connection.lastResponse) > (connection.error ? FAILURE_GRACE_MILLIS : MAX_AGE_MILLIS);

/** An error response, as opposed to no response. */
export class RequestError extends Error {}

/** Sends a GET request to the controller, and returns the body of a successful response. */
export async function get(path) {
  let response, body;
  try {
    response = await fetch(path, { signal: AbortSignal.timeout(REQUEST_TIMEOUT_MILLIS), cache: "no-store" });
    body = await response.text();
  } catch {
    throw new Error("The controller is not responding.");
  }
  if (response.ok) return body;
  throw new RequestError(body.split("\n")[0] || `The controller responded with HTTP ${response.status}.`);
}

/**
 * Polls while the page is visible, so that a hidden tab does not keep the controller's watches open. Calls onChange
 * after each change and after a reconnection, and then onResponse after each successful poll. Never returns.
 */
export async function poll(onChange, onResponse) {
  for (;;) {
    if (document.hidden) {
      await new Promise(resolve => document.addEventListener("visibilitychange", resolve, { once: true }));
    }
    let delay = POLL_INTERVAL_MILLIS;
    try {
      const deadline = Date.now() + REQUEST_TIMEOUT_MILLIS;
      const update = JSON.parse(await get(`overview?after=${encodeURIComponent(connection.revision)}`));
      if (update.whole || update.revision !== connection.revision || connection.error) {
        apply(update);
        onChange();
      }
      // The revision advances only after rendering, so that an update that failed is requested again. A response that
      // arrives after the deadline may be from before the computer slept.
      Object.assign(connection, { revision: update.revision, lastResponse: Math.min(Date.now(), deadline), error: "" });
      onResponse();
      if (update.services.length > BATCH_THRESHOLD) delay = 0;
    } catch (e) {
      connection.error = e.message;
    }
    await new Promise(resolve => setTimeout(resolve, delay));
  }
}

/** Returns the key by which the controller removes a row. */
const keyOf = row => row.id ?? row.name ?? `${row.epochMillis} ${row.service} ${row.to || row.cause}`;

/** Applies a response, which has either the whole state or the changes since the requested revision. */
function apply(update) {
  for (const [name, { time }] of cluster.recentMoves) {
    if (performance.now() - time > RECENT_MOVE_MILLIS) cluster.recentMoves.delete(name);
  }
  update.services.forEach(prepareService);
  for (const kind of ["services", "nodes", "pools", "peers", "findings", "notes", "moves"]) {
    if (update.whole) cluster[kind].clear();
    update.gone[kind].forEach(key => cluster[kind].delete(key));
    update[kind].forEach(row => cluster[kind].set(keyOf(row), row));
  }
  const { health, installation, checks, incomplete } = update;
  const clockOffset = Date.parse(update.time) - Date.now();
  Object.assign(cluster, { health, installation, checks, incomplete, clockOffset });
  connection.command = update.reopen;
}

/** Adds the derived fields that sorting and filtering use, and records a move. */
function prepareService(service) {
  [service.namespace, service.shortName] = service.name.split("/");
  service.text = withLocalTimes(service.text);
  service.nodes = [...new Set([service.node, ...service.routedBy])].filter(Boolean);
  service.nameKey = `${naturalKey(service.namespace)} ${naturalKey(service.shortName)}`;
  service.ipKey = service.addresses.length ? ipKey(service.addresses[0]) : "~";
  // The old node may withdraw the IP before the new node reports it.
  const previousNode = cluster.services.get(service.name)?.lastNode;
  service.lastNode = service.node || previousNode;
  if (previousNode && previousNode !== service.lastNode) {
    cluster.recentMoves.set(service.name, { from: previousNode, time: performance.now() });
  }
}

/** Returns a key that sorts IPs numerically, with IPv4 first. */
function ipKey(ip) {
  if (!ip.includes(":")) return `4${naturalKey(ip)}`;
  const [head, tail = []] = ip.split("::").map(half => (half ? half.split(":") : []));
  const zeros = Array(Math.max(0, 8 - head.length - tail.length)).fill("");
  return `6${[...head, ...zeros, ...tail].map(group => group.padStart(4, "0")).join("")}`;
}

export const byIp = (a, b) => compare(a.ipKey, b.ipKey) || compare(a.nameKey, b.nameKey);
