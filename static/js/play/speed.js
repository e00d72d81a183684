// The speed that the reader has chosen for Play and for all motion. The browser remembers it. A page without
// that choice, such as a chapter or a saved page, has the normal speed: its reader would have no way to change it.
import { recall, remember } from "../base/page.js";

const storageKey = "viz.speed";
const normal = 1000; // each choice says how many milliseconds a second takes

const chooser = () => /** @type {HTMLSelectElement | null} */ (document.getElementById("pace"));

/**
 * Returns how long a time lasts at the chosen speed.
 * @param {number} milliseconds at the normal speed
 */
export const scaled = (milliseconds) => (milliseconds * (Number(chooser()?.value) || normal)) / normal;

/** @type {HTMLSelectElement | null} */
let restored = null;

/** Selects the remembered speed, if the page has got a new control for it. */
export function restoreSpeed() {
  if (chooser() === restored) return;
  restored = chooser();
  const choice = [...(restored?.options ?? [])].find(({ value }) => value === `${recall(storageKey)}`);
  if (choice) choice.selected = true;
}

addEventListener("change", ({ target }) => target === chooser() && remember(storageKey, chooser()?.value));
restoreSpeed();
