// Shows the trip of a key event, whose two ends the server has marked. A token travels from the one to the other
// along an arrow, which then fades. With reduced motion there is only the arrow, and it stays.
// The saved page has this file too, so it imports nothing.

/** @typedef {{x: number, y: number}} Point */

const travel = { duration: 850, easing: "ease-in-out" };
const fading = { delay: 2400, duration: 400 }; // of the arrow
const tripStages = ":is(#view, #demo, .lane) .stage";
const wantsStill = () => matchMedia("(prefers-reduced-motion: reduce)").matches;

/**
 * Returns the first part of a stage that matches a selector and is in sight.
 * @param {Element} stage
 * @param {string} selector
 */
function displayed(stage, selector) {
  const { left, right, bottom } = (stage.closest(".mid") ?? stage).getBoundingClientRect();
  return [...stage.querySelectorAll(selector)].find((part) => {
    const box = part.getBoundingClientRect(); // a phone has many parts beside or below the screen
    const isInSight = box.left >= left - 1 && box.right <= right + 1 && box.top < bottom;
    return box.width > 0 && isInSight && !isDocked(part);
  });
}

/** Reports whether a part floats over the diagram, so that an arrow would lose it. @param {Element} part */
function isDocked(part) {
  const dock = part.closest(".dock");
  return !!dock && getComputedStyle(dock).position === "sticky";
}

/**
 * Returns the ends of the arrow between two boxes. It runs along their edges, where they have no text.
 * @param {DOMRect} from
 * @param {DOMRect} to
 * @returns {[Point, Point]}
 */
function wayBetween(from, to) {
  const inset = (/** @type {DOMRect} */ box) => Math.min(14, box.height / 5, box.width / 4);
  if (from.top < to.bottom && to.top < from.bottom) {
    const y = Math.min(from.bottom - inset(from), to.bottom - inset(to));
    return [{ x: from.left + from.width / 2, y }, { x: to.left + to.width / 2, y }];
  }
  const isDownward = from.top < to.top;
  const x = Math.max(from.left + inset(from), Math.min(to.right - inset(to), from.right - inset(from)));
  return [
    { x, y: isDownward ? from.bottom - inset(from) : from.top + inset(from) },
    { x: Math.max(to.left + inset(to), Math.min(x, to.right - inset(to))), y: isDownward ? to.top + inset(to) : to.bottom - inset(to) },
  ];
}

/**
 * Adds an element of a trip to a stage, at a point of the window.
 * @param {Element} stage
 * @param {string} className
 * @param {Point} at
 */
function addTripPart(stage, className, at) {
  const part = Object.assign(document.createElement("i"), { className, ariaHidden: "true" });
  const corner = stage.getBoundingClientRect();
  Object.assign(part.style, { left: `${at.x - corner.left}px`, top: `${at.y - corner.top}px` });
  stage.append(part);
  return part;
}

/**
 * Returns the words on the token: those of what travels. A log's entry has none of its own.
 * @param {Element} from
 * @param {Element} to
 */
function cargoOf(from, to) {
  if (to.matches(".decides")) return "?";
  if (to.matches(".node")) return to.querySelector(".leads") ? "leader" : "";
  const carrier = [from, to].find((end) => end.matches(".thing") && !end.closest(".entries"));
  return carrier?.querySelector("b")?.textContent ?? "";
}

/**
 * Reports whether stage.js is sliding a thing to its place already.
 * @param {Element} thing
 */
function isSliding(thing) {
  return thing.getAnimations().some(({ effect }) => effect instanceof KeyframeEffect && "translate" in effect.getKeyframes()[0]);
}

/**
 * Draws the arrow of a trip, and sends its token.
 * @param {Element} stage
 * @param {{from: Element, to: Element, moves: boolean}} trip
 */
function drawTrip(stage, { from, to, moves }) {
  const [start, end] = wayBetween(from.getBoundingClientRect(), to.getBoundingClientRect());
  const dx = end.x - start.x, dy = end.y - start.y, width = `${Math.hypot(dx, dy)}px`;
  const arrow = addTripPart(stage, to.matches(".decides") ? "trip-arrow asks" : "trip-arrow", start);
  Object.assign(arrow.style, { width, rotate: `${Math.atan2(dy, dx)}rad` });
  if (!moves) return;
  arrow.animate({ width: ["0px", width] }, travel);
  arrow.animate({ opacity: [1, 0] }, fading).onfinish = () => arrow.remove();
  const token = addTripPart(stage, "trip-token", start);
  token.textContent = cargoOf(from, to);
  const arrival = `${dx}px ${dy}px`;
  const frames = { translate: ["0 0", arrival, arrival], opacity: [1, 1, 0], offset: [0, 0.75, 1], easing: travel.easing };
  token.animate(frames, travel.duration / 0.75).onfinish = () => token.remove();
}

/**
 * Crosses out what has left its place and goes nowhere. It gets no arrow, which would point at a neighbour, such as
 * the same place of the next replica.
 * @param {Element} stage
 * @param {Element} from
 */
function drawVanishing(stage, from) {
  const box = from.getBoundingClientRect();
  const token = addTripPart(stage, "trip-token", { x: box.left + box.width / 2, y: box.top + box.height / 2 });
  token.textContent = "✕";
  token.animate({ opacity: [0, 1, 1, 0], offset: [0, 0.15, 0.75, 1] }, travel.duration / 0.75).onfinish = () => token.remove();
}

/**
 * Shows the trips of the step, in place of the earlier ones.
 * @param {boolean} isNewStep the step has just been taken, so things move
 */
export function showTrips(isNewStep) {
  for (const old of document.querySelectorAll(".trip-arrow, .trip-token")) old.remove();
  const moves = isNewStep && !wantsStill() && !document.hidden;
  if (!moves && !wantsStill()) return;
  for (const stage of document.querySelectorAll(tripStages)) {
    const from = displayed(stage, ".trip-from"), to = displayed(stage, ".trip-to");
    if (to && isSliding(to)) continue;
    if (from && to) drawTrip(stage, { from, to, moves });
    else if (moves && from?.matches(".vanishes")) drawVanishing(stage, from);
    else if (moves) (to ?? from)?.animate({ translate: ["0 0", "0 -6px", "0 0", "0 -3px", "0 0"] }, travel); // it changes where it is
  }
}

for (const type of ["resize", "change"]) addEventListener(type, () => showTrips(false));
document.fonts.ready.then(() => showTrips(false));
