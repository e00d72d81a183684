// The sizes of Present: the largest type with which the diagram and a chapter's text stay in their boxes.
import { root } from "./page.js";

const smallestType = 12; // pixels
const goalLines = 45; // the height of the window, in em of a diagram that the last row can read
const textLines = 32.5; // the height of the window, in em of the largest text
const stageWidths = { step: 66, stepCards: 78, chapter: 42, chapterCards: 60, card: 20 }; // em; in less, long values are cut
const smallPrint = 0.93; // of the widest type; larger headings would touch
const namesWidth = 7; // em, left of a column in a later band

/** @type {string | undefined} */
let lastChapter;

/** @param {Element} box @param {string} selector */
const all = (box, selector) => [...box.querySelectorAll(selector)];

/** @param {Element} part */
const isCropped = (part) => getComputedStyle(part).display === "none";

/** @param {Element} part a table or a column, whose width in em engine/stage has planned */
function plannedWidth(part) {
  const terms = getComputedStyle(part).getPropertyValue("--n").match(/\d+/g) ?? []; // as in calc(1 + 0 + 4)
  return terms.map(Number).reduce((sum, term) => sum + term, 0);
}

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
 * It returns that size.
 * @param {string} variable
 * @param {number} most pixels
 * @param {Element} box
 */
function enlarge(variable, most, box) {
  /** @param {number} size */
  function fitsAt(size) {
    root.style.setProperty(variable, `${Math.max(size, smallestType)}px`);
    const bottom = Math.max(...[...box.children].map((part) => part.getBoundingClientRect().bottom));
    return bottom + box.scrollTop + parseFloat(getComputedStyle(box).paddingBottom) <= box.getBoundingClientRect().bottom + 0.5;
  }
  if (fitsAt(most)) return most;
  let least = smallestType;
  while (most - least > 0.2) {
    const middle = (least + most) / 2;
    if (fitsAt(middle)) least = middle;
    else most = middle;
  }
  fitsAt(least);
  return least;
}

/**
 * Sizes the diagram in a box, and returns the size of its type.
 * @param {Element} box
 */
function fitDiagram(box) {
  const width = box.querySelector(".stage")?.clientWidth ?? 0;
  const table = Math.max(0, ...all(box, ".replicas").map(tableWidth));
  root.style.setProperty("--table-width", `${table}px`);
  if (!box.matches(".fitted")) {
    root.style.setProperty("--small-fit", `${(smallPrint * width) / (table || stageWidths.stepCards)}px`);
    return enlarge("--fit", box.clientWidth / stageWidths.step, box);
  }
  const cards = Math.max(0, ...all(box, ".tier").map((tier) => tier.children.length));
  const least = cards ? Math.max(stageWidths.chapterCards, cards * stageWidths.card) : stageWidths.chapter;
  const most = width / Math.max(least, table);
  root.style.setProperty("--small-fit", `${smallPrint * most}px`);
  return enlarge("--fit", most, box);
}

/**
 * Sizes a chapter. Its text stands beside the diagram, or below one that is too wide for that.
 * @param {Element} text
 * @param {Element} diagram
 */
function fitChapter(text, diagram) {
  const height = Math.min(innerHeight, (innerWidth * 9) / 16);
  /** @param {boolean} isBelow */
  function layOut(isBelow) {
    root.toggleAttribute("data-text-below", isBelow);
    enlarge("--text-fit", height / textLines, text);
    return fitDiagram(diagram);
  }
  const { chapter } = document.getElementById("view")?.dataset ?? {};
  const mayGoBelow = chapter !== lastChapter || "textBelow" in root.dataset; // within a chapter, only lack of room moves the text
  const gain = chapter === lastChapter ? 0 : 1; // pixels
  lastChapter = chapter;
  root.toggleAttribute("data-needs-timeline", /timeline/i.test(text.querySelector(".says")?.textContent ?? ""));
  const beside = layOut(false);
  if (!mayGoBelow || beside >= height / goalLines) return;
  if (layOut(true) <= Math.max(beside, smallestType) + gain) layOut(false);
}

/** Sizes the page, if it is presented. Call it whenever its content or its window has changed. */
export function fit() {
  const text = document.querySelector("#view .telling"), diagram = document.querySelector("#view .mid");
  if (!("present" in root.dataset) || !diagram) return;
  if (text) fitChapter(text, diagram);
  else fitDiagram(diagram);
}

/** Is like fit, and also chooses the place of the text anew. */
export function refit() {
  lastChapter = undefined;
  fit();
}
