// The second click of a double click. On an event, a step or a switch, it is a second input. On a one-off
// button it would undo the first click. And it must not hit what the first click has brought under the pointer.
import { makeFinder, controlPlaces } from "../base/locate.js";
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

// A second press would otherwise select a word, or take the focus.
addEventListener(
  "mousedown",
  (event) => {
    const { target, detail } = event;
    if (detail > 1 && target instanceof Element && !mayClickAgain(target)) event.preventDefault();
  },
  true,
);

addEventListener(
  "click",
  (event) => {
    const { target, detail } = event;
    if (!(target instanceof Element)) return;
    if (detail === 1) rememberClick(target.closest(controls));
    if (detail < 2 || mayClickAgain(target)) return;
    event.preventDefault();
    event.stopImmediatePropagation();
  },
  true,
);
