// Whether a key belongs to the control that has the focus, or to the page's shortcuts. A click leaves the focus
// on a control, although the reader never meant to give it the keyboard. Only Tab does that.

const textFields = "textarea, [contenteditable], input:not([type=checkbox], [type=radio], [type=range])";
const selectionControls = "select, input:not([type=checkbox])";
const pressables = "button, summary, input, select";

let isFromPointer = false;
addEventListener(
  "pointerdown",
  () => {
    isFromPointer = true;
  },
  true,
);
addEventListener(
  "keydown",
  ({ key }) => {
    isFromPointer &&= key !== "Tab";
  },
  true,
);

/** Reports whether an event's target is in an element of a selector. @param {Event} event @param {string} selector */
export const isWithin = ({ target }, selector) => target instanceof Element && target.closest(selector) !== null;

/** Reports whether a key may be one of the browser's own shortcuts. @param {KeyboardEvent} event */
export const isForBrowser = ({ ctrlKey, metaKey, altKey }) => ctrlKey || metaKey || altKey;

/** Reports whether a key is for the control that has the focus. @param {KeyboardEvent} event */
export function isForControl(event) {
  if (isWithin(event, textFields)) return true;
  if (isFromPointer) return false;
  return isWithin(event, event.key === " " ? `${pressables}, #side` : selectionControls); // Space scrolls the panel
}

/** Keeps Space from pressing a control again that the reader has only clicked. @param {KeyboardEvent} event */
export function ignoreStraySpace(event) {
  if (event.key === " " && !isForControl(event) && isWithin(event, pressables)) event.preventDefault();
}

/**
 * Returns the name of a pressed key. A letter has no case, and one of another script stands for the Latin letter
 * at its place.
 * @param {KeyboardEvent} event
 */
export function shortcutOf({ key, code }) {
  if (!/^\p{L}$/u.test(key)) return key;
  const isOtherScript = !/\p{Script=Latin}/u.test(key) && code.startsWith("Key");
  return (isOtherScript ? code.slice(-1) : key).toLowerCase();
}
