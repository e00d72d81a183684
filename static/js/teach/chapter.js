// The steps that the player plays in a chapter, while its text stays. Each step is an address of its
// own, so a class sees it too, and a pause is just the page of that step.
import { updateBookmark } from "./bookmark.js";
import { headlineTime, showPassing } from "../play/caption.js";
import { rememberProgress, resumedAddress } from "./experiment.js";
import { carryOver, takeFragment } from "../navigation/history.js";
import { navigate, redraw, withdrawInputs } from "../navigation/navigation.js";
import { root } from "../base/page.js";
import {
  advanceAfter,
  allowsMotion,
  attachToPlayer,
  chapterStepTime,
  isPassing,
  prepareStep,
  startPlaying,
  stopPlaying,
  togglePlaying,
} from "../play/player.js";
import { isEngineLoading, isPlaceholder } from "../navigation/prerendered.js";
import { parseSteps, stepTimes } from "../base/timeline.js";

/**
 * @typedef {object} Way The steps that lead to a chapter's state.
 * @property {number} step the one that is due
 * @property {number} last
 * @property {string} end the address of the last step
 * @property {number} pace the milliseconds for each step
 */

/** @type {Way | null} */
let playedWay = null;
let isUndoPress = false; // the press may remove the control that has the keyboard

const playButton = () => document.getElementById("replay");

/** Returns the data of the experiment while one of its cells plays. Such a cell is timed like a run on Run. */
const playingCell = () =>
  /** @type {HTMLElement | null} */ (document.querySelector("#experiment[data-rests]"))?.dataset;

/** @param {number} step of that cell */
const isRestStep = (step) => parseSteps(playingCell()?.rests).includes(step);

/** @type {import("../play/player.js").Steps} */
const chapterSteps = {
  button: playButton,
  isAtEnd: () => !playButton()?.matches(".on-way"),
  play: () => playWay(playButton()?.dataset ?? {}, "replace"),
  jump() {
    const { nextKeyEvent, last, end = "" } = playButton()?.dataset ?? {};
    const url = wayAddressOf({ step: Number(nextKeyEvent), last: Number(last), end });
    navigate({ url, kind: "page", history: "replace" });
  },
  advance: requestDueStep,
  press() {}, // the button is a link, which controls.js queues like any other
  withdraw: () => withdrawInputs(playButton()),
  stopped() {
    playedWay = null;
  },
  paused: (wasPassing) => wasPassing && redraw(), // a routine step was drawn without its caption
};
attachToPlayer(chapterSteps);

/**
 * Handles a press on a control of a chapter, and reports whether it has.
 * Steps play by themselves only if the system allows motion, and on a static site only with the engine.
 * @param {HTMLElement} control
 * @param {string} url where the control leads without a script
 */
export function handleChapterPress(control, url) {
  isUndoPress = !!control.closest(".undo");
  const resumed = control.dataset.plainLink ? "" : resumedAddress(url); // a bookmark has its grid already
  if (resumed) {
    navigate({ url: resumed, kind: "page", history: "push" });
    return true;
  }
  // A class votes on a cell of a large grid before its teacher tries it, also if "Show me" leads there.
  const untried = [...document.querySelectorAll(".trial.untried:not([aria-current])")];
  const cell = untried.find((other) => other.getAttribute("href") === control.getAttribute("href"));
  const vote = cell?.getAttribute("data-vote");
  if ("presents" in root.dataset && vote) {
    navigate({ url: vote, kind: "page", history: "push" });
    return true;
  }
  // A teacher's guess would end the vote of the class, so it shows the answer at once. In an experiment and in
  // its bookmark, a guess is the cell on which the class votes.
  const isGuess = url.includes("?guess=") && !document.getElementById("experiment") && !control.dataset.plainLink;
  if ("presents" in root.dataset && isGuess) {
    navigate({ url: url.replace("?guess=", "?answer="), kind: "page", history: "push" });
    return true;
  }
  const hasWay = "first" in control.dataset;
  if (control === playButton()) {
    if (hasWay) togglePlaying(chapterSteps);
    else navigate({ url, kind: "page", history: "replace" }); // only one step is left
    return true;
  }
  const plays = hasWay && !isEngineLoading() && allowsMotion();
  const isMark = control.matches(".predict"); // it outlasts the browser's Back, so it needs no entry in the history
  if (plays) playWay(control.dataset, isMark ? "replace" : "push");
  else if (isMark) navigate({ url, kind: "page", history: "replace" });
  return plays || isMark;
}

/**
 * Shows the first step of a way, and plays the others.
 * @param {DOMStringMap} data of the control that has the way
 * @param {"push" | "replace"} history
 */
function playWay({ first, last, end = "" }, history) {
  const begun = { step: Number(first), last: Number(last), end, pace: chapterStepTime(Number(last) - Number(first)) };
  navigate({ url: wayAddressOf(begun), kind: "page", history }); // that ends any playback
  startPlaying(chapterSteps);
  prepareStep(begun.pace);
  playedWay = begun;
}

/** @param {{step: number, last: number, end: string}} way */
function wayAddressOf({ step, last, end }) {
  const separator = end.includes("?") ? "&" : "?";
  return step < last ? `${end}${separator}k=${step}` : end;
}

/** Asks for the step that is due. */
function requestDueStep() {
  if (!playedWay) return;
  if (playingCell()) {
    prepareStep(isRestStep(playedWay.step) ? stepTimes.key : stepTimes.routine, !isRestStep(playedWay.step));
  }
  navigate({ url: wayAddressOf(playedWay), kind: "playback", history: "replace" });
  if (playedWay.step === playedWay.last) stopPlaying();
}

/** Loads the script that only a chapter's text needs. Without it the text is still whole. */
function loadMentions() {
  if (document.querySelector(".mention")) import("./mentions.js").catch(() => {});
}
loadMentions();
rememberProgress();
updateBookmark();

/** Updates the chapter after a page has arrived. Only then is the next step scheduled, so a slow network skips none. */
export function syncChapterPlayer() {
  loadMentions();
  rememberProgress();
  updateBookmark();
  const due = document.querySelector(".due");
  if (isUndoPress && due instanceof HTMLElement) due.focus();
  isUndoPress = false;
  if (!playedWay || document.getElementById("view")?.dataset.step !== `${playedWay.step}`) return;
  if (isPassing()) showPassing(playedWay.step <= Number(playingCell()?.known));
  advanceAfter(stepTimeOf(playedWay));
  playedWay.step++;
}

/**
 * Returns for how many milliseconds the step that has arrived stays.
 * @param {{step: number, pace: number}} way
 */
function stepTimeOf({ step, pace }) {
  if (isPassing()) return stepTimes.routine;
  return isRestStep(step) ? headlineTime() : pace;
}

/** Goes on with a way that a page load has interrupted. */
export function resumeChapter() {
  carryOver(() => (playedWay ? "#resume" : ""));
  if (!isPlaceholder() && takeFragment("resume")) playButton()?.click();
}
