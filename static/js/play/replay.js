// A shared link opens at the failure, from where Play would show only the aftermath. So a page that was opened at
// its run's first failure offers Replay until the reader moves. A reader who has got there on the page has seen the
// way already, and Play goes on from there.

/** @type {string | undefined} */
let openedAt;
let hasMoved = false;

/**
 * Notes where the reader is. The first call says where the page was opened. The same place again is no move, so a
 * page may draw its step once more.
 * @param {string} place identifies a step and its state
 */
export function recordPlace(place) {
  openedAt ??= place;
  if (place !== openedAt) hasMoved = true;
}

/** Ends the offer, even though the reader may still be at the same place. */
export function endReplayOffer() {
  hasMoved = true;
}

/**
 * Reports whether the button offers to replay the way to the step shown.
 * @param {import("./player.js").Steps} steps
 */
export const offersReplay = (steps) => !hasMoved && (steps.isAtFirstFailure?.() ?? false);
