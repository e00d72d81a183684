// Present shows a long chapter as two slides, so that its type stays large: first its text, and then its
// code or its question about another system. Back and Next turn them before they leave the chapter.
import { fitPresentedPage } from "./fit.js";
import { isBehind } from "../navigation/navigation.js";
import { root } from "../base/page.js";

/** @type {string | undefined} the chapter's text, while its second slide is shown */
let turnedText;
/**
 * @type {string | undefined} the text of the chapter that Page Up is leaving. The previous one opens at its last slide.
 */
let textBeingLeft;

/** @param {string} selector */
const findPresented = (selector) =>
  /** @type {HTMLElement | null} */ (document.querySelector(`[data-present] #view ${selector}`));

const chapterText = () => findPresented(".tale")?.textContent ?? undefined;
const hasSecondSlide = () => !!findPresented(":is(.telling > .pseudocode, .sums-up #elsewhere)");
const isSlideAhead = () => hasSecondSlide() && !turnedText;
const foldedAnswer = () => findPresented("#elsewhere:not([open])");

/** Shows the slide that is due, in the largest type. A student has no Next, and gets the whole chapter. */
export function showSlide() {
  if (textBeingLeft && textBeingLeft !== chapterText()) {
    turnedText = chapterText();
    textBeingLeft = undefined;
  }
  if (turnedText !== chapterText() || !hasSecondSlide()) turnedText = undefined;
  if (findPresented(".forth")?.offsetWidth) root.dataset.slide = turnedText ? "second" : "first";
  else delete root.dataset.slide;
  labelNext();
  fitPresentedPage();
}

/** Labels the button "Next" while it stays in the chapter, and restores its own label when it leads out. */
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
  textBeingLeft = !turnedText && e.target.id === "slide-before" ? chapterText() : undefined;
  if (isNext && isSlideAhead()) turnedText = chapterText();
  else if (isNext && foldedAnswer()) foldedAnswer()?.setAttribute("open", "");
  else if (turnedText && e.target.closest(".turns > .previous, #slide-before")) turnedText = undefined;
  else return;
  e.preventDefault();
  showSlide();
}

addEventListener("click", turnSlide, true);
addEventListener("toggle", showSlide, true);
