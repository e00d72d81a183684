// The speed that the reader has chosen for Play and for all motion. The browser remembers it. A page without
// that choice, such as a chapter or a saved page, has the normal speed: its reader would have no way to change it.
import { recall, remember } from "../base/page.js";

const storageKey = "viz.speed";
const normalSpeed = 1000; // each choice says how many milliseconds a second takes

const speedSelect = () => /** @type {HTMLSelectElement | null} */ (document.getElementById("pace"));

/**
 * Returns how long a time lasts at the chosen speed.
 * @param {number} milliseconds at the normal speed
 */
export const scaleToSpeed = (milliseconds) =>
  (milliseconds * (Number(speedSelect()?.value) || normalSpeed)) / normalSpeed;

/** @type {HTMLSelectElement | null} */
let restoredSelect = null;

/** Selects the remembered speed, if the page has got a new control for it. */
export function restoreSpeed() {
  if (speedSelect() === restoredSelect) return;
  restoredSelect = speedSelect();
  const choice = [...(restoredSelect?.options ?? [])].find(({ value }) => value === `${recall(storageKey)}`);
  if (choice) choice.selected = true;
}

addEventListener("change", ({ target }) => target === speedSelect() && remember(storageKey, speedSelect()?.value));
restoreSpeed();
