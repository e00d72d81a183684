// Present shows a long chapter as two slides, so that its type stays large: first its text, and then its
// code or its question about another system. Back and Next turn them before they leave the chapter.
import { fit } from "./fit.js";
import { isBehind } from "../navigation/navigation.js";
import { root } from "../base/page.js";

/** @type {string | undefined} the text that has given way to its second slide */
let turned;
/** @type {string | undefined} the text that Page Up is leaving, for the last slide of the one before */
let retraced;

/** @param {string} selector */
const find = (selector) =>
  /** @type {HTMLElement | null} */ (document.querySelector(`[data-present] #view ${selector}`));

const text = () => find(".tale")?.textContent ?? undefined;
const hasSecondSlide = () => !!find(":is(.telling > .pseudocode, .sums-up #elsewhere)");
const isSlideAhead = () => hasSecondSlide() && !turned;
const foldedAnswer = () => find("#elsewhere:not([open])");

/** Shows the slide that is due, in the largest type. A student has no Next, and gets the whole chapter. */
export function showSlide() {
  if (retraced && retraced !== text()) [turned, retraced] = [text(), undefined];
  if (turned !== text() || !hasSecondSlide()) turned = undefined;
  if (find(".forth")?.offsetWidth) root.dataset.slide = turned ? "second" : "first";
  else delete root.dataset.slide;
  labelNext();
  fit();
}

/** Has the button say where it leads only when it leaves the slides. */
function labelNext() {
  const next = document.querySelector(".turns > .forth");
  if (!(next instanceof HTMLElement)) return;
  if (isSlideAhead() || foldedAnswer()) {
    next.dataset.label ??= next.textContent ?? "";
    next.textContent = "Next";
  } else if (next.dataset.label) {
    next.textContent = next.dataset.label;
  }
}

/** @param {MouseEvent} e */
function turnSlide(e) {
  if (!root.dataset.slide || !(e.target instanceof Element)) return;
  if (isBehind()) return; // the click comes again at its turn
  const isNext = e.target.closest(".turns > .forth");
  retraced = !turned && e.target.id === "slide-before" ? text() : undefined;
  if (isNext && isSlideAhead()) turned = text();
  else if (isNext && foldedAnswer()) foldedAnswer()?.setAttribute("open", "");
  else if (turned && e.target.closest(".turns > .previous, #slide-before")) turned = undefined;
  else return;
  e.preventDefault();
  showSlide();
}

addEventListener("click", turnSlide, true);
addEventListener("toggle", showSlide, true);
