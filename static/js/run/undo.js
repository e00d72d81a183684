// The headline's link Undo after a click that has changed a setting. Back keeps the new setting, so it cannot undo that.
import { shownPage } from "../navigation/navigation.js";

/**
 * @typedef {object} Change
 * @property {string} back the address before the click
 * @property {string} [setup] the setup to which the click has led, once its page is shown
 */

/** @type {Change | null} */
let change = null;

/**
 * Returns the parts of an address that decide its settings and versions.
 * @param {string} address
 */
function setupOf(address) {
  const [path, query] = address.split("?");
  const parts = new URLSearchParams(query);
  return [path, parts.get("v"), parts.get("p")].join(" ");
}

/** Call this before a click that may change a setting. */
export function offerUndo() {
  change = { back: shownPage().run };
}

/** Call this before a click that begins something else. Undo would take that back too. */
export function withdrawUndo() {
  change = null;
}

/**
 * Returns the address to which Undo leads, or "" if the page does not have the setup of the last change.
 * @param {string} here the address that is shown
 */
export function undoAddress(here) {
  if (!change || setupOf(here) === setupOf(change.back)) return "";
  change.setup ??= setupOf(here);
  return setupOf(here) === change.setup ? change.back : "";
}
