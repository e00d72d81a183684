// What the scripts of a saved run and of saved notes share. Neither of them uses the network.
import { ignoreStraySpace, isForBrowser, isForControl, shortcutOf } from "../../static/js/base/focus.js";
import { isPlayKey } from "../../static/js/play/player.js";
import "../../static/js/base/scrub.js";

/** @param {string} id of an element that the page has */
export const elementByID = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** @typedef {[number, number, ...number[]]} Edit The arguments of splice, for a list of indexes into texts. */

/** @type {{texts: string[], bare: unknown, runs: {steps: Record<string, Edit[]>[]}[]}} */
const data = JSON.parse(elementByID("data").textContent ?? "");
export const texts = data.texts;
export const placeholderIndexes = data.bare;
export const runs = data.runs;

/** @param {string} selector */
export const findAll = (selector) => /** @type {HTMLElement[]} */ ([...document.querySelectorAll(selector)]);

/**
 * Returns a part of a step.
 * @param {number} run
 * @param {number} step
 * @param {string} part the HTML of its headline (h), drawing (p) or story (n), or the query of its link (q)
 */
export function stepMarkup(run, step, part) {
  /** @type {number[]} */
  const pieces = [];
  for (const edits of runs[run].steps.slice(0, step + 1)) {
    for (const edit of edits[part] ?? []) pieces.splice(...edit);
  }
  return pieces.map((piece) => texts[piece]).join("");
}

/**
 * Puts a fragment into the page's address, if the browser allows it.
 * @param {string} fragment
 */
export function setFragment(fragment) {
  if (location.hash === fragment) return;
  try {
    history.replaceState(null, "", fragment);
  } catch {
    // WebKit refuses after 100 changes in ten seconds, and Chromium always does in a frame with srcdoc.
  }
}

/**
 * Listens for the keys that play, and for the page's own.
 * @param {(name: string, event: KeyboardEvent) => (() => void) | undefined} actionOf returns what a key does
 */
export function listenForKeys(actionOf) {
  addEventListener("keydown", (e) => {
    if (e.defaultPrevented || isForBrowser(e) || isForControl(e)) return;
    const pressPlay = () => e.repeat || elementByID("play").click();
    const action = isPlayKey(e) ? pressPlay : actionOf(shortcutOf(e), e);
    if (!action) return;
    e.preventDefault();
    action();
  });
  addEventListener("keyup", ignoreStraySpace); // Firefox presses a button then
}

elementByID("cannot-play")?.remove();
document.documentElement.dataset.scripted = "1";
document.documentElement.dataset.steps = "1";
