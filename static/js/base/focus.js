// Decides whether a key belongs to the focused control or to the page's shortcuts. A click also leaves the focus on
// a control, but the reader did not mean to type there. So a control gets keys only if Tab has focused it.

const textFields = "textarea, [contenteditable], input:not([type=checkbox], [type=radio], [type=range])";
const selectionControls = "select, input:not([type=checkbox])";
const pressables = "button, summary, input, select";

let isFromPointer = false;
let isEnterDown = false;

function notePointerFocus() {
  isFromPointer = true;
}

/** @param {KeyboardEvent} event */
function noteTabFocus({ key }) {
  if (key === "Tab") isFromPointer = false;
}

addEventListener("pointerdown", notePointerFocus, true);
addEventListener("keydown", noteTabFocus, true);

/** @param {KeyboardEvent} event */
function noteEnter({ key, type }) {
  if (key === "Enter") isEnterDown = type === "keydown";
}

addEventListener("keydown", noteEnter, true);
addEventListener("keyup", noteEnter, true);

/**
 * Calls a function that moves the focus to a button. If Enter is down it would press that button, so the call then
 * waits for its release.
 * @param {() => unknown} moveFocus
 */
export function afterEnter(moveFocus) {
  if (isEnterDown) addEventListener("keyup", moveFocus, { once: true });
  else moveFocus();
}

/**
 * Reports whether an event's target lies in an element that matches a selector.
 * @param {Event} event
 * @param {string} selector
 */
export const isWithin = ({ target }, selector) => target instanceof Element && target.closest(selector) !== null;

/**
 * Reports whether a key may be one of the browser's own shortcuts.
 * @param {KeyboardEvent} event
 */
export const isForBrowser = ({ ctrlKey, metaKey, altKey }) => ctrlKey || metaKey || altKey;

/**
 * Reports whether a key is for the control that has the focus.
 * @param {KeyboardEvent} event
 */
export function isForControl(event) {
  if (isWithin(event, textFields)) return true;
  if (isFromPointer) return false;
  return isWithin(event, event.key === " " ? `${pressables}, #side` : selectionControls); // Space scrolls the panel
}

/**
 * Keeps Space from pressing a control again that the reader has only clicked.
 * @param {KeyboardEvent} event
 */
export function ignoreStraySpace(event) {
  if (event.key === " " && !isForControl(event) && isWithin(event, pressables)) event.preventDefault();
}

/**
 * Returns the name of a pressed key, with letters in lower case. A non-Latin letter counts as the Latin letter on
 * the same physical key.
 * @param {KeyboardEvent} event
 */
export function shortcutOf({ key, code }) {
  if (!/^\p{L}$/u.test(key)) return key;
  const isOtherScript = !/\p{Script=Latin}/u.test(key) && code.startsWith("Key");
  return (isOtherScript ? code.slice(-1) : key).toLowerCase();
}
