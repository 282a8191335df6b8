// What is known of the cluster, and since when. Asks the controller again and again while the page is looked at; draws nothing.
const PAUSE = 500; // milliseconds between an answer and the next question
const PATIENCE = 5000; // milliseconds for an answer: all of 10,000 Services are some megabytes
const PART = 1000; // Services in an answer after which more are to be expected at once: many are told in parts
const MOVES = 1000;

/**
 * Objects by name as /overview gives them; one that did not change stays the same object. `moved` has where from and when a Service was seen moving, `answered` when
 * the controller last answered (times by performance.now()), and `failure` why it does not, or "".
 */
export const known = {
  services: new Map(), nodes: new Map(), pools: new Map(), peers: new Map(), findings: new Map(), moves: [], moved: new Map(),
  health: null, version: "", reopen: "kubectl -n metallb-system port-forward deployment/metallb-controller 7480", revision: "", answered: 0, failure: "",
};

/** Takes an answer over. */
function learn(answer) {
  for (const kind of ["services", "nodes", "pools", "peers", "findings"]) {
    const objects = known[kind], key = kind === "findings" ? "id" : "name", told = answer[kind] ?? [];
    const names = new Set(told.map(object => object[key]));
    const gone = answer.whole ? [...objects.keys()].filter(name => !names.has(name)) : answer.gone?.[kind] ?? [];
    gone.forEach(name => objects.delete(name));
    for (const object of told) {
      if (kind === "services") addOrder(object, objects.get(object.name));
      objects.set(object[key], object);
    }
  }
  known.moves = [...(answer.moves ?? []).toReversed(), ...answer.whole ? [] : known.moves]
    .sort((a, b) => (a.time < b.time ? 1 : a.time > b.time ? -1 : 0)).slice(0, MOVES);
  for (const key of ["health", "version", "reopen"]) known[key] = answer[key] ?? known[key];
}

function addOrder(service, before) {
  service.addresses ??= [];
  service.order = (service.addresses[0] ?? "").split(/[.:]/).map(part => part.padStart(4, "0")).join();
  service.lastNode = service.node || before?.lastNode; // the old node may report that it stopped before the new one that it began
  if (before?.lastNode && before.lastNode !== service.lastNode) known.moved.set(service.name, { from: before.lastNode, time: performance.now() });
}

/** Any question to the controller. Throws what it says when it refuses, with `refused`, or that it does not answer. */
export async function ask(path) {
  let response;
  try {
    response = await fetch(path, { signal: AbortSignal.timeout(PATIENCE), cache: "no-store" });
  } catch {
    throw new Error("the controller does not answer.");
  }
  if (!response.ok) {
    const line = (await response.text()).split("\n")[0];
    throw Object.assign(new Error(line || `the controller answers ${response.status}.`), { refused: true });
  }
  return response.json();
}

/** Keeps `known` true from now on, and calls `changed` after each change. */
export async function follow(changed) {
  for (;;) {
    if (document.hidden) await new Promise(seen => document.addEventListener("visibilitychange", seen, { once: true }));
    let pause = PAUSE;
    try {
      const answer = await ask(`overview?after=${encodeURIComponent(known.revision)}`);
      if (answer.whole || answer.revision !== known.revision) {
        learn(answer);
        changed();
        known.revision = answer.revision; // not before it is drawn: what failed is asked for again
      }
      if (answer.services.length > PART) pause = 0;
      known.answered = performance.now();
      known.failure = "";
    } catch (problem) {
      known.failure = problem.message;
    }
    await new Promise(later => setTimeout(later, pause));
  }
}
