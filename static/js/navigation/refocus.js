// Decides what gets the focus, and what scrolls into view, after a step has been morphed in.
import { isNarrow } from "../base/slide.js";
import { view } from "../base/page.js";
import { updateOffscreenPointer } from "./offscreen.js";
import { scrollToTrial } from "./trialscroll.js";

/** @param {string} selector */
const findInView = (selector) => /** @type {HTMLElement | null} */ (view()?.querySelector(selector));

const focusedElement = () => /** @type {HTMLElement} */ (document.activeElement ?? document.body);

/** Returns what restoreFocus needs to know about the page before a step. */
export function recordFocus() {
  const focus = focusedElement();
  const answer = findInView("#outcome");
  return {
    focus,
    slot: focus.closest(".event-slot")?.id,
    aim: focus.getAttribute("data-aim") ?? "",
    node: focus.closest("[data-node]")?.getAttribute("data-node"),
    chapter: view()?.dataset.chapter,
    step: view()?.dataset.step,
    answer,
    order: answer?.dataset.order,
    trial: findInView(".trial[aria-current]")?.id,
  };
}

/**
 * Leads the reader to what is new, such as a chapter or an answer. Otherwise it keeps the focus where it was.
 * @param {ReturnType<typeof recordFocus>} before
 * @param {boolean} followsTrial whether to scroll to the cell of an experiment that is playing
 */
export function restoreFocus(before, followsTrial) {
  const { chapter, step } = view()?.dataset ?? {};
  const trial = findInView(".trial[aria-current]");
  const answer = findInView("#outcome");
  const isNewAnswer = !before.answer || answer?.dataset.order !== before.order;
  if (chapter && chapter !== before.chapter) {
    showChapterStart();
  } else if (trial) {
    if (followsTrial) scrollToTrial(trial.id !== before.trial, step !== before.step);
  } else if (answer && (isNewAnswer || before.focus === before.answer)) {
    showAnswer(answer, before.focus);
  } else if (before.focus.matches("a.choice") && findInView(".due")) {
    focusMoveAfterGuess();
  } else if (before.slot && document.getElementById(before.slot)) {
    focusSlot(before.slot, before.aim);
  } else {
    focusNearby(before.focus, before.node);
  }
}

function showChapterStart() {
  for (const box of view()?.querySelectorAll(".panes,.telling,.mid") ?? []) box.scrollTo(0, 0);
  window.scrollTo(0, 0);
  updateOffscreenPointer(); // the scroll event comes a frame later
  findInView("#chapter")?.focus({ preventScroll: true });
}

function focusMoveAfterGuess() {
  const moveHere = findInView("#move-here");
  const control = moveHere?.offsetWidth ? moveHere : findInView(".due");
  control?.focus();
}

/**
 * Keeps the keyboard on a slot. In a split button, it stays on the same choice.
 * @param {string} id
 * @param {string} aim
 */
function focusSlot(id, aim) {
  const slot = `#${CSS.escape(id)}`;
  const part = findInView(`${slot} > [data-aim="${CSS.escape(aim)}"]`) ?? findInView(`${slot} > *`);
  part?.focus({ preventScroll: true });
}

/**
 * Brings the result of the reader's turn into sight, with its text. A switch keeps the keyboard.
 * @param {HTMLElement} answer
 * @param {HTMLElement} focus
 */
function showAnswer(answer, focus) {
  const isAboveDiagram = isNarrow();
  if (!isAboveDiagram) answer.scrollIntoView({ block: "nearest" });
  findInView(".premise+*")?.scrollIntoView({ block: isAboveDiagram ? "start" : "nearest" });
  const isOnSwitch = focus.isConnected && focus.matches(".your-move.switch");
  if (isOnSwitch) focus.focus();
  else answer.focus();
}

/**
 * Keeps the keyboard near where it was when its element is gone.
 * @param {HTMLElement} was
 * @param {string | null | undefined} node the key of the node that it was in
 */
function focusNearby(was, node) {
  const hasVisibleFocus = focusedElement() !== document.body && focusedElement().offsetWidth > 0;
  if (hasVisibleFocus || was === document.body) return;
  const own = node ? findInView(`.stage [data-node="${CSS.escape(node)}"] .event-slot>*`) : null;
  const near = was.classList.contains("event") ? ".stage .event-slot>.event, .event-row" : "#go-forward";
  (own ?? findInView(near) ?? findInView("#go-forward"))?.focus({ preventScroll: true });
}
