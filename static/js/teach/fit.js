// The sizes of Present: the largest type with which a step's diagram, or a chapter's text, stays in its box.
import { isSlide, unscale } from "../base/slide.js";
import { root } from "../base/page.js";

const smallestType = 12; // pixels
const largestText = 22.15; // pixels
const stageWidths = { step: 66, stepCards: 78 }; // em; a narrower stage cuts long values
const smallPrintRatio = 0.93; // of the widest type; larger headings would touch
const namesWidth = 7; // em, left of a column in a later band

/**
 * @param {Element} box
 * @param {string} selector
 */
const findAll = (box, selector) => [...box.querySelectorAll(selector)];

/** @param {Element} part */
const bottomOf = (part) => unscale(part.getBoundingClientRect()).bottom;

/** @param {Element} part a table or a column, whose width in em engine/render/diagram has planned */
function plannedWidth(part) {
  return Number(part.getAttribute("data-width"));
}

/**
 * Returns the width in em of a table.
 * @param {Element} table
 */
const tableWidth = (table) =>
  Math.max(
    plannedWidth(table),
    ...findAll(table, ".later > .column").map((column) => namesWidth + plannedWidth(column)),
  );

/**
 * Gives a CSS variable the largest size at which a box does not scroll, or else the smallest type.
 * @param {string} variable
 * @param {number} most pixels
 * @param {Element} box
 */
function setLargestFittingSize(variable, most, box) {
  /** @param {number} size */
  function fitsAt(size) {
    root.style.setProperty(variable, `${Math.max(size, smallestType)}px`);
    const bottom = Math.max(...[...box.children].map(bottomOf));
    const padding = parseFloat(getComputedStyle(box).paddingBottom);
    return bottom + box.scrollTop + padding <= bottomOf(box) + 0.5;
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

/**
 * Sizes the diagram of a step. A chapter's diagram has a fixed size, from present.css.
 * @param {Element} box
 */
function fitDiagram(box) {
  const width = box.querySelector(".stage")?.clientWidth ?? 0;
  const table = Math.max(0, ...findAll(box, ".replicas").map(tableWidth));
  root.style.setProperty("--small-fit", `${(smallPrintRatio * width) / (table || stageWidths.stepCards)}px`);
  setLargestFittingSize("--fit", box.clientWidth / stageWidths.step, box);
}

/** Sizes the page, if it is a slide. Call it whenever its content has changed. */
export function fitPresentedPage() {
  const text = document.querySelector("#view .telling");
  const diagram = document.querySelector("#view .mid");
  if (!isSlide() || !diagram) return;
  if (text) setLargestFittingSize("--text-fit", largestText, text);
  else fitDiagram(diagram);
}
