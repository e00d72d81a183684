// Decides when each changed part of a stage shows its new look, so that a cause comes before its effect.
import { partyOf } from "./survey.js";

/** @import { Itinerary } from "./itinerary.js" */

/**
 * Returns after how many legs a part of a node changes.
 * @param {Element} part
 * @param {Itinerary} itinerary
 * @param {number} count of the legs
 */
function legsBeforeChange(part, { legs, from, to }, count) {
  const party = partyOf(part);
  const landing = legs.findIndex((leg) => leg.endsAtTarget) + 1;
  const isQuestion = landing > 0 && to?.matches(".decides");
  const holdsSource = from !== undefined && part.contains(from);
  const holdsTarget = to !== undefined && part.contains(to);
  const showsEffect = part.querySelector(".changed:not(.trip-to)") !== null; // besides the cell that is asked
  // A count that moves in this step is the reason for the question, so it moves first, together with its log.
  if (isQuestion && to?.matches(".index.changed") && to.closest(".row")?.contains(part)) return 0;
  if (isQuestion && (holdsSource || (holdsTarget && showsEffect))) return count;
  if (holdsTarget && landing > 0) return landing;
  const arrivals = legs.map((leg) => leg.reaches.includes(party));
  if (from && landing > 0 && party === partyOf(from)) {
    // The token may have to wait for a message.
    const messageArrivals = legs.slice(0, landing - 1).map((leg, i) => !!leg.wires && arrivals[i]);
    const departure = messageArrivals.lastIndexOf(true) + 1;
    // If a whole node sends or asks, its head shows why: it has stepped down or reconnected. Its places show what
    // follows.
    if (from.matches(".node")) return part.matches(".head") ? departure : count;
    if (isQuestion) return count; // the one who asked changes last
    // The source changes when its token leaves. If the token leaves the node for good, so do the node's other places.
    if (holdsSource || !arrivals.slice(landing - 1).includes(true)) return departure;
  }
  const arrival = arrivals.lastIndexOf(true) + 1;
  const isSender = legs.some((leg) => leg.wires?.[0].sender === party);
  return arrival > 0 || isSender ? arrival : count;
}

/**
 * Returns after how many legs each changed part shows its new look. A sign above a column comes with the last
 * value in that column. What a question finds out, or what no value of the column explains, comes at the end.
 * @param {Element[]} parts
 * @param {Itinerary} itinerary
 * @param {number} count of the legs
 */
export function legsBeforeChanges(parts, itinerary, count) {
  const values = parts.filter((part) => partyOf(part) !== "");
  return parts.map((part) => {
    if (values.includes(part)) return legsBeforeChange(part, itinerary, count);
    const causes = values.filter((value) => part.closest(".column")?.contains(value));
    if (causes.length === 0 || itinerary.to?.matches(".decides")) return count;
    return Math.max(...causes.map((cause) => legsBeforeChange(cause, itinerary, count)));
  });
}
