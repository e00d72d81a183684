// The attempts at challenges that were played in this browser. An address holds a whole attempt, whoever has played it,
// so a challenge scores only if the player has made each move here, beginning at its start.
import { recall, remember } from "../base/page.js";
import { isPlaceholder } from "../navigation/prerendered.js";
import { result as keepResult } from "./results.js";

/**
 * @typedef {object} Attempt
 * @property {string} challenge
 * @property {string} moves joined by dots
 */

const key = "viz.attempts";
const maxAttempts = 200;
const moveControls = "[data-event], #nobody, .versions [name=to]";

/** The attempts of this page, for a browser without storage. @type {Attempt[]} */
let unstored = [];
/** Whether the page that comes next continues an attempt of this browser by one move. */
let awaitsOwnMove = false;
let isFirstPage = true;

/** @returns {Attempt[]} the newest first */
function ownAttempts() {
  const stored = recall(key);
  return Array.isArray(stored) ? stored : unstored;
}

/** @returns {Attempt | null} */
function shownAttempt() {
  const page = /** @type {HTMLElement | null} */ (document.querySelector("[data-challenge]"));
  const { challenge, moves = "" } = page?.dataset ?? {};
  return challenge ? { challenge, moves } : null;
}

/**
 * @param {Attempt} whole
 * @param {Attempt} part
 */
const beginsWith = (whole, part) =>
  whole.challenge === part.challenge && `${whole.moves}.`.startsWith(`${part.moves}.`);

/** @param {Attempt} attempt */
const isOwn = (attempt) => attempt.moves === "" || ownAttempts().some((own) => beginsWith(own, attempt));

/** @param {Attempt} attempt */
function keepAttempt(attempt) {
  const others = ownAttempts().filter((own) => !beginsWith(attempt, own));
  unstored = [attempt, ...others].slice(0, maxAttempts);
  remember(key, unstored);
}

/**
 * Reports whether a move has loaded this page, from an attempt of this browser. That happens if the player opens the
 * move in a new tab, or clicks before the scripts have come.
 * @param {Attempt} attempt
 */
function isLoadedByOwnMove({ challenge, moves }) {
  const [page, query] = document.referrer.split("?");
  if (page !== location.origin + location.pathname) return false;
  const before = new URLSearchParams(query);
  const now = new URLSearchParams(location.search);
  const hasMoved = ["e", "v", "h"].some((part) => before.get(part) !== now.get(part));
  return hasMoved && isOwn({ challenge, moves: moves.split(".").slice(0, -1).join(".") });
}

/**
 * Takes note of a control that the page is about to follow.
 * @param {Element} control
 */
export function noteMove(control) {
  const attempt = shownAttempt();
  awaitsOwnMove = attempt !== null && control.matches(moveControls) && isOwn(attempt);
}

// The browser's Back may overtake the answer to a move.
addEventListener("popstate", () => {
  awaitsOwnMove = false;
});

/**
 * Keeps the attempt that the player's move has led to, and scores it. Only that move scores, because a link may have the
 * same events with fewer hints. Call it for each page.
 */
export function trackAttempt() {
  if (isPlaceholder()) return;
  const attempt = shownAttempt();
  if (attempt && (awaitsOwnMove || (isFirstPage && isLoadedByOwnMove(attempt)))) {
    keepAttempt(attempt);
    keepResult();
  }
  awaitsOwnMove = false;
  isFirstPage = false;
  if (attempt) document.getElementById("linked-run")?.toggleAttribute("hidden", isOwn(attempt));
}
