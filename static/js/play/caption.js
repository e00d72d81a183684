// The captions of a run that plays, and how long each one stays. They change at key events. Between two key events,
// the headline only says that routine steps are passing.
import { hasRoutineSteps, isKeyEvent, stepTimeAt } from "../base/timeline.js";

const readingTimes = { shortest: 1500, perCharacter: 46 }; // milliseconds; subtitles take about as long
const heldParts = ".verdict, .endings, #why-panel, #upcoming";
const controls = "a[href], button[value]";
const destinationAttributes = ["href", "value", "data-step", "data-plays-from", "data-plays-to", "data-opening"];

/** @param {Element} control */
const controlName = (control) => control.id || control.textContent;

/**
 * Reports whether a part of the page keeps its text while routine steps pass. If so, it copies the destinations of
 * the new step's links to the old links.
 * @param {Node} part
 * @param {Element} now the same part in the new step
 */
export function keepWordsWhilePassing(part, now) {
  if (!(part instanceof Element && part.matches(heldParts))) return false;
  const successors = [...now.querySelectorAll(controls)];
  for (const control of part.querySelectorAll(controls)) {
    const index = successors.findIndex((other) => controlName(other) === controlName(control));
    if (index < 0) continue;
    const [successor] = successors.splice(index, 1);
    for (const name of destinationAttributes) {
      const value = successor.getAttribute(name);
      if (value === null) control.removeAttribute(name);
      else control.setAttribute(name, value);
    }
  }
  return true;
}

/** @param {string} selector */
const readingTime = (selector) =>
  (document.querySelector(selector)?.textContent?.length ?? 0) * readingTimes.perCharacter;

/** Returns for how many milliseconds Play shows the headline of a key event, at the normal speed. */
export const headlineTime = () =>
  Math.max(
    readingTimes.shortest,
    readingTime(".verdict h1, #trial-caption") + readingTime(".is-opening .lead > strong"),
  );

/**
 * Returns for how many milliseconds Play shows a step at least, whatever its headline is.
 * @param {number} step
 * @param {number} goal the step at which Play will stop, or 0
 */
export const shortestStepTime = (step, goal) =>
  isKeyEvent(step) && hasRoutineSteps() ? readingTimes.shortest : stepTimeAt(step, goal);

let hasShownPremise = false;

/** Reports whether the step has a premise that Play has not yet shown on this page. */
export const hasNewPremise = () => !hasShownPremise && document.querySelector(".prologue") !== null;

/** Reports whether the panel's copy of the premise can be read from its first line to its last. */
function isPremiseInSight() {
  const copy = document.querySelector(".purpose");
  if (!copy) return false;
  const { left, top, width, bottom } = copy.getBoundingClientRect();
  const inset = 4; // pixels
  return [top + inset, bottom - inset].every((y) => copy.contains(document.elementFromPoint(left + width / 2, y)));
}

/** Returns the part of the premise that stands in the place of the headline, as a selector. */
export const shownPremiseSelector = () =>
  document.documentElement.dataset.premise === "rule" ? ".prologue > b" : ".prologue";

/**
 * Shows a new premise in place of the headline, and returns the milliseconds that it takes to read, or 0. If the panel
 * already shows the whole premise, the headline gets only its rule.
 */
export function showPremise() {
  if (!hasNewPremise()) return 0;
  hasShownPremise = true;
  document.documentElement.dataset.premise = isPremiseInSight() ? "rule" : "whole";
  return readingTime(shownPremiseSelector());
}

/**
 * Says in the place of the headline why Play has gone back, until the next step is drawn.
 * @param {string} text two lines
 */
export const showOpening = (text) => replaceHeadline("is-opening", text);

/**
 * Says in the place of the headline that steps pass, since the last caption no longer describes the diagram.
 * @param {boolean} areKnown the reader has seen them in the unpatched run, or in another cell of an experiment
 */
export function showPassing(areKnown) {
  const text = areKnown ? "The same steps as before…" : "Routine steps…";
  replaceHeadline("is-passing", text);
  document.getElementById("trial-caption")?.replaceChildren(text);
}

/**
 * @param {string} kind the class of the headline
 * @param {string} text one line or two
 */
function replaceHeadline(kind, text) {
  const banner = document.querySelector(".verdict");
  const [first, second = ""] = text.split("\n");
  banner?.setAttribute("class", `verdict ${kind}`);
  banner?.querySelector(".prologue")?.remove();
  banner?.querySelector("h1")?.replaceChildren(first);
  banner?.querySelector(".lead > strong")?.replaceChildren(second);
}
