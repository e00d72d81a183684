// Decides whether the second click of a double click counts. On an event, a step or a switch, it is a second input. It
// is ignored on a one-off button, where it would undo the first click, and on whatever the first click has brought
// under the pointer.
import { controlPlaces, makeFinder } from "../base/locate.js";
import { hasOpenQuestion } from "./remote.js";

const controls = `${controlPlaces}, #view a[href], #view button:not([type=button]), #play, #room button`;
const oneOffs = "#hint, #room button"; // player.js guards the buttons that play

/** @type {(target: Element) => boolean} */
let mayClickAgain = () => true;

/** @param {Element} control */
function isOneOff(control) {
  if (control.matches(".turns > .forth")) return hasOpenQuestion(); // then it shows the answer
  return control.matches(oneOffs);
}

/** @param {Element | null} control */
function rememberClick(control) {
  if (!control) {
    mayClickAgain = () => true;
  } else if (isOneOff(control)) {
    mayClickAgain = () => false;
  } else {
    const find = makeFinder(control);
    mayClickAgain = (target) => find()?.contains(target) ?? false;
  }
}

/**
 * Keeps an ignored second press from selecting a word or taking the focus.
 * @param {MouseEvent} event
 */
function filterMouseDown(event) {
  const { target, detail } = event;
  if (detail > 1 && target instanceof Element && !mayClickAgain(target)) event.preventDefault();
}

/** @param {MouseEvent} event */
function filterClick(event) {
  const { target, detail } = event;
  if (!(target instanceof Element)) return;
  if (detail === 1) rememberClick(target.closest(controls));
  if (detail < 2 || mayClickAgain(target)) return;
  event.preventDefault();
  event.stopImmediatePropagation();
}

addEventListener("mousedown", filterMouseDown, true);
addEventListener("click", filterClick, true);
