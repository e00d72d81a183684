// Which part of an event's button a click takes. A button may be split into two choices, and unrelated actions may
// share its place. A click that has to wait takes the part that is under the pointer by then. A double click repeats
// the action of its first click, or does nothing.
import { makeFinder } from "../base/locate.js";

/**
 * The current double or triple click. It holds the data-aim of the part that its first click took.
 * @type {{aim?: string}}
 */
let clickSeries = {};

/** @param {Element} element */
function centreXOf(element) {
  const { left, right } = element.getBoundingClientRect();
  return (left + right) / 2;
}

/**
 * Returns a function to call when the click leaves the queue of inputs. That function returns the part of the button
 * to activate, or null if the click must do nothing.
 * @param {Element} slot
 * @param {MouseEvent} click
 * @returns {(hasWaited: boolean) => Element | null}
 */
export function makePartFinder(slot, { target, detail, clientX }) {
  const clicked = [...slot.children].find((part) => target instanceof Node && part.contains(target)) ?? slot;
  const isByPointer = detail > 0;
  const offset = (isByPointer ? clientX : centreXOf(clicked)) - slot.getBoundingClientRect().left;
  const findSlot = makeFinder(slot);
  if (detail === 1) clickSeries = {};
  const own = isByPointer ? clickSeries : {};
  return (hasWaited) => {
    const part = hasWaited ? partAt(findSlot(), offset) : clicked;
    const aim = part?.getAttribute("data-aim") ?? "";
    own.aim ??= aim;
    return aim === own.aim ? part : null;
  };
}

/**
 * @param {Element | null} slot
 * @param {number} offset in pixels from the slot's left edge
 */
function partAt(slot, offset) {
  if (!slot) return null;
  const x = slot.getBoundingClientRect().left + offset;
  return [...slot.children].find((part) => x < part.getBoundingClientRect().right) ?? slot.lastElementChild;
}
