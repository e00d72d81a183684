// The sizes of Present: the largest type with which the diagram and a chapter's text stay in their boxes.
import { root } from "./page.js";

const smallestType = 12; // pixels
const textLines = 32.5; // the height of the window, in em of the largest text
const stageWidths = { step: 66, chapter: 42, card: 16.5 }; // em; in less, long values are cut
const namesWidth = 7; // em, left of a column in a later band

/** @param {Element} box @param {string} selector */
const all = (box, selector) => [...box.querySelectorAll(selector)];

/** @param {Element} part */
const isCropped = (part) => getComputedStyle(part).display === "none";

/** @param {Element} part a table or a column, whose width in em engine/stage has planned */
const plannedWidth = (part) => Number(getComputedStyle(part).getPropertyValue("--n"));

/**
 * Returns the width in em of a table without the columns that are cropped.
 * @param {Element} table
 */
function tableWidth(table) {
  const cropped = all(table, ".rows:not(.later) > .column").filter(isCropped);
  const first = cropped.reduce((width, column) => width - plannedWidth(column), plannedWidth(table));
  const later = all(table, ".later > .column").filter((column) => !isCropped(column));
  return Math.max(first, ...later.map((column) => namesWidth + plannedWidth(column)));
}

/**
 * Gives a CSS variable the largest size at which a box does not scroll, or else the smallest type.
 * @param {string} variable
 * @param {number} most pixels
 * @param {Element} box
 */
function enlarge(variable, most, box) {
  /** @param {number} size */
  function fitsAt(size) {
    root.style.setProperty(variable, `${Math.max(size, smallestType)}px`);
    const bottom = Math.max(...[...box.children].map((part) => part.getBoundingClientRect().bottom));
    return bottom + box.scrollTop + parseFloat(getComputedStyle(box).paddingBottom) <= box.getBoundingClientRect().bottom;
  }
  if (fitsAt(most)) return;
  let least = smallestType;
  while (most - least > 0.2) {
    const middle = (least + most) / 2;
    if (fitsAt(middle)) least = middle;
    else most = middle;
  }
  fitsAt(least);
}

/** @param {Element} box */
function fitDiagram(box) {
  const stage = box.querySelector(".stage");
  if (!stage) return;
  const table = Math.max(0, ...all(box, ".replicas").map(tableWidth));
  const cards = Math.max(0, ...all(box, ".tier").map((tier) => tier.children.length));
  const least = box.matches(".fitted") ? Math.max(stageWidths.chapter, cards * stageWidths.card) : stageWidths.step;
  root.style.setProperty("--table-width", `${table}px`);
  enlarge("--fit", stage.clientWidth / Math.max(least, table), box);
}

/** Sizes the page, if it is presented. Call it whenever its content or its window has changed. */
export function fit() {
  if (!("present" in root.dataset)) return;
  const text = document.querySelector("#view .telling"), diagram = document.querySelector("#view .mid");
  if (text) enlarge("--text-fit", Math.min(innerHeight, (innerWidth * 9) / 16) / textLines, text);
  if (diagram) fitDiagram(diagram);
}
