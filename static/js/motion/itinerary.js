// Plans which tokens travel in a step, and in which order. The server has drawn an arrow (a wire) for each message,
// and has marked the two ends of a key event's trip. A trip between nodes goes from its cell to the edge of the sender
// (its door), along the wire, and from the receiver's door to the target cell. The answer to a question comes back the
// same way. survey.js explains what a party is.
import { boxOf, doorOf, findBarriers, findBrackets, findCauseLink, findCells, findInSight } from "./survey.js";
import { findNode, findPlaces, findStandIns, findWires, findWords, isDockedOrHidden, partyOf } from "./survey.js";
import { boundingBox, crosses, findWay, growBox, overlaps } from "./ways.js";

/**
 * @typedef {import("./ways.js").Point} Point
 * @typedef {import("./ways.js").Box} Box
 *
 * @typedef {object} Leg What travels at one time. The next leg leaves when this one has landed.
 * @property {Point[][]} ways a broadcast has several
 * @property {string[]} reaches the parties at which it lands
 * @property {import("./survey.js").Wire[]} [wires] those that it follows, all of one sender
 * @property {"delivery" | "question"} [arrow] the arrow to draw for it, if it has no wire
 * @property {string} [cargo] the words on its token
 * @property {Box} [room] where those words must stay
 * @property {Box[]} [barriers] what they must not cover
 * @property {boolean} [endsAtTarget] it lands on the cell that the trip leads to
 *
 * @typedef {object} Itinerary
 * @property {Leg[]} legs
 * @property {Element} [from] the end at which the trip begins, if it is in sight
 * @property {Element} [to] its other end
 * @property {Box[]} words the boxes of the stage's words; empty if there is no trip
 *
 * @typedef {object} Trip
 * @property {Element} stage
 * @property {Element} from
 * @property {Element} to
 * @property {Box[]} words
 * @property {Point[]} [link] the way of the server's arrow from a cause to its failure, if it joins the same ends
 */

const margin = 6; // pixels around the places of a node that are still inside its frame
const gutterLane = 12; // pixels to the left of the boxes
const marginLane = 10; // pixels to the left of the names of a phone's rows

/** @param {Element} end */
function wordsOn(end) {
  if (!end.matches(".thing") || end.closest(".entries")) return "";
  return end.querySelector("b")?.textContent?.trim() ?? "";
}

/**
 * Returns the label of a trip's token. A log entry gives it no label.
 * @param {Trip} trip
 */
function cargoOf({ from, to }) {
  if (to.matches(".decides")) return "?";
  if (to.matches(".node")) return to.querySelector(".leads") ? "leader" : "";
  return wordsOn(from.matches(".absent") ? to : from) || wordsOn(to);
}

/**
 * Returns a leg of a trip that has no wire, or none if there is no way to go.
 * @param {Trip} trip
 * @param {Box} start
 * @param {Box} end
 * @param {string[]} parties the one that it leaves and the one that it reaches, or the only one
 * @returns {Leg[]}
 */
function legBetween(trip, start, end, parties) {
  const { stage, words } = trip;
  const isInOneNode = new Set(parties).size === 1;
  const room = growBox(isInOneNode ? findPlaces(stage, parties[0]) : boxOf(stage), margin);
  const frame = boundingBox([room, growBox(start, 1), growBox(end, 1)]);
  const barriers = findBarriers(stage, parties);
  const cells = findCells(stage, parties, [start, end]);
  const inReach = (/** @type {Box[]} */ boxes) => boxes.filter((box) => overlaps(box, growBox(frame, 2 * margin)));
  const way = findWay(start, end, {
    frame,
    barriers: inReach(barriers),
    cells: inReach(cells),
    words: inReach(words),
    brackets: inReach(findBrackets(stage)),
  });
  if (way.length === 0) return [];
  return [
    {
      ways: [way],
      reaches: parties.slice(-1),
      arrow: arrowOf(trip),
      cargo: cargoOf(trip),
      room: growBox(room, -margin / 2),
      barriers,
    },
  ];
}

/**
 * Returns the leg between an end of a trip and the door of its node. The strip above a table has no room for such a
 * leg. A trip that leaves a row of a table shows only the arrow from that row's box, since further arrows would look
 * like further messages. Its token still goes the whole way.
 * @param {Trip} trip
 * @param {Element} end
 */
function legAtDoor(trip, end) {
  const party = partyOf(end);
  const node = findNode(trip.stage, party);
  if (!node || node === end || node.closest(".strip")) return [];
  const legs =
    end === trip.from
      ? legBetween(trip, boxOf(end), doorOf(node), [party])
      : legBetween(trip, doorOf(node), boxOf(end), [party]);
  const isInTable = trip.from.closest(".replicas")?.contains(end);
  return isInTable ? legs.map((leg) => ({ ...leg, arrow: undefined })) : legs;
}

/**
 * Returns the arrow of a trip. Ends that are linked already get no second one.
 * @param {Trip} trip
 * @returns {Leg["arrow"]}
 */
function arrowOf({ to, link }) {
  if (link) return undefined;
  return to.matches(".decides") ? "question" : "delivery";
}

/**
 * Returns the leg from one node to another. Between the boxes of a table, or the names of its rows, it runs along
 * their left side, like a wire.
 * @param {Trip} trip
 * @param {Element} sender
 * @param {Element} receiver
 * @returns {Leg[]}
 */
function legBetweenNodes(trip, sender, receiver) {
  const start = boxOf(sender);
  const end = boxOf(receiver);
  const parties = [sender, receiver].map(partyOf);
  if (!sender.closest(".boxes, .of") || !receiver.closest(".boxes, .of")) return legBetween(trip, start, end, parties);
  const lane = start.left - (sender.matches(".of") ? marginLane : gutterLane);
  const y1 = (start.top + start.bottom) / 2;
  const y2 = (end.top + end.bottom) / 2;
  const way = [
    { x: start.left - 2, y: y1 },
    { x: lane, y: y1 },
    { x: lane, y: y2 },
    { x: end.left - 2, y: y2 },
  ];
  return [{ ways: [way], reaches: [parties[1]], arrow: arrowOf(trip) }];
}

/**
 * Returns the legs of a trip that follows no wire. If a third node is in the way, they go around it.
 * @param {Trip} trip
 */
function legsWithoutWire(trip) {
  // Beside the rows of a column, a change of the leader would look like a delivery in that column. A phone says it in
  // words.
  if (isDockedOrHidden(trip.to) && cargoOf(trip) === "leader") return [];
  if (isDockedOrHidden(trip.from) || isDockedOrHidden(trip.to)) {
    const [start, end] = findStandIns(trip.stage, [trip.from, trip.to]);
    return start && end ? legBetweenNodes(trip, start, end) : [];
  }
  const parties = [trip.from, trip.to].map(partyOf);
  if (trip.link) return [{ ways: [trip.link], reaches: [parties[1]], cargo: cargoOf(trip), room: boxOf(trip.stage) }];
  const direct = legBetween(trip, boxOf(trip.from), boxOf(trip.to), parties);
  const [sender, receiver] = parties.map((party) => findNode(trip.stage, party));
  if (!sender || !receiver || sender === receiver) return direct;
  const isBlocked = direct.some(({ ways, barriers = [] }) => {
    const widened = barriers.map((barrier) => growBox(barrier, margin));
    return crosses(ways[0], widened);
  });
  const linksNodes = sender === trip.from && receiver === trip.to;
  if (!isBlocked && !linksNodes) return direct;
  return [...legAtDoor(trip, trip.from), ...legBetweenNodes(trip, sender, receiver), ...legAtDoor(trip, trip.to)];
}

/**
 * Returns the legs on which the answer to a question comes back.
 * @param {Trip} trip
 * @param {Leg[]} legs those of the question
 * @returns {Leg[]}
 */
function answerLegs({ to }, legs) {
  if (!to.matches(".decides")) return [];
  return legs
    .map(({ ways, room, barriers }) => ({
      ways: ways.map((way) => [...way].reverse()),
      reaches: [],
      cargo: wordsOn(to),
      room,
      barriers,
    }))
    .reverse();
}

/**
 * Marks the last of the legs as the one that lands on the target.
 * @param {Leg[]} legs
 */
const markLastAsLanding = (legs) => legs.map((leg) => (leg === legs.at(-1) ? { ...leg, endsAtTarget: true } : leg));

/**
 * Returns the leg of a question that has no wire of its own. It follows the wire of the reply backwards.
 * @param {Leg} reply
 * @param {string} origin the party that asks
 * @param {string} target the party that replies
 * @returns {Leg}
 */
function legAgainstReply(reply, origin, target) {
  const way = reply.ways[reply.reaches.indexOf(origin)];
  return { ways: [[...way].reverse()], reaches: [target] };
}

/**
 * Returns the legs of the messages and of a trip, in the order in which they travel.
 * @param {Leg[]} messages
 * @param {Trip} trip
 */
function mergeTripIntoMessages(messages, trip) {
  const [origin, target] = [trip.from, trip.to].map(partyOf);
  /** @type {(leg: Leg, sender: string, receiver: string) => boolean} */
  const links = (leg, sender, receiver) => leg.wires?.[0].sender === sender && leg.reaches.includes(receiver);
  // These are the indexes of the messages that go the trip's way and back, or -1.
  const request = messages.findIndex((leg) => links(leg, origin, target));
  const isQuestion = trip.to.matches(".decides");
  const reply = isQuestion ? messages.findIndex((leg, i) => i > request && links(leg, target, origin)) : -1;
  if (origin === target || (request < 0 && reply < 0)) {
    // The trip begins once its node has received its message, unless the trip is what causes that message.
    const arrival = messages.findIndex((leg) => leg.reaches.includes(origin)) + 1;
    const at = trip.from.matches(".begins") ? 0 : arrival;
    const there = legsWithoutWire(trip);
    return [...messages.slice(0, at), ...markLastAsLanding(there), ...answerLegs(trip, there), ...messages.slice(at)];
  }
  const crossing = messages[request] ?? legAgainstReply(messages[reply], origin, target);
  const earlier = messages.slice(0, request < 0 ? reply : request);
  const later = messages.slice(request < 0 ? reply : request + 1);
  const leaving = legAtDoor(trip, trip.from);
  const entering = legAtDoor(trip, trip.to);
  return [
    ...earlier,
    ...markLastAsLanding([...leaving, crossing, ...entering]),
    ...answerLegs(trip, reply < 0 ? [crossing, ...entering] : entering),
    ...later,
    ...answerLegs(trip, leaving),
  ];
}

/**
 * Returns a leg for each sender of messages.
 * @param {Element} stage
 * @returns {Leg[]}
 */
function messageLegs(stage) {
  const all = findWires(stage);
  return [...new Set(all.map((wire) => wire.sender))].map((sender) => {
    const wires = all.filter((wire) => wire.sender === sender);
    return { ways: wires.map((wire) => wire.way), reaches: wires.map((wire) => wire.receiver), wires };
  });
}

/**
 * Returns an end of the trip, if it or the name of its row can be seen.
 * @param {Element} stage
 * @param {string} selector
 */
const findEnd = (stage, selector) =>
  findInSight(stage, selector) ?? [...stage.querySelectorAll(selector)].find(isDockedOrHidden);

/**
 * Returns what travels in the step that a stage shows.
 * @param {Element} stage
 * @returns {Itinerary}
 */
export function planItinerary(stage) {
  const from = findEnd(stage, ".trip-from");
  const to = findEnd(stage, ".trip-to");
  const messages = messageLegs(stage);
  const words = from ? findWords(stage) : [];
  if (!from || !to) return { from, to, words, legs: messages };
  const link = findCauseLink(stage, from, to);
  return { from, to, words, legs: mergeTripIntoMessages(messages, { stage, from, to, words, link }) };
}
