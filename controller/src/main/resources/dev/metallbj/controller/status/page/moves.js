// The last moves of addresses, as lines.
import { element } from "./dom.js";
import { clock, counted, link } from "./words.js";

const TOGETHER = 5000; // milliseconds: moves between the same nodes for the same reason are one line

/** One line for each group of moves, the newest first. */
export function groupMoves(moves) {
  const groups = [];
  for (const move of moves) {
    const last = groups.at(-1);
    if (last && ["from", "to", "cause"].every(key => last[key] === move[key]) && Date.parse(last.time) - Date.parse(move.time) < TOGETHER) {
      last.services.push(move.service);
      last.silentMillis = Math.max(last.silentMillis, move.silentMillis);
    } else {
      groups.push({ ...move, id: [move.time, move.service, move.to].join(), services: [move.service] });
    }
  }
  return groups;
}

/** The contents of a line. */
export function drawMove(row, { time, from, to, cause, services, silentMillis }) {
  const who = services.length > 3 ? [counted(services.length, "Service")] : services.flatMap((name, i) => [i ? ", " : "", link("service", name)]);
  const silent = silentMillis > 0 ? `nobody answered for ${silentMillis < 1000 ? `${Math.round(silentMillis)} ms` : `${(silentMillis / 1000).toFixed(1)} s`}` : "";
  row.replaceChildren(clock(time), element("div", {}, element("b", {}, who), ` ${from} → ${to || "nobody"}`,
      " ", element("small", {}, [cause, silent].filter(Boolean).join(", "))));
}
