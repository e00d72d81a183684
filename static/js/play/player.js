// The player that Run, chapters, saved pages, saved notes and the start page share. It owns the timer and the button's
// label, and decides which inputs pause. A page attaches its steps, draws them, and says how long each one stays.
//
// The root tells style sheets and the motion what goes on: data-plays, data-narrates (key events have captions),
// data-passing (the step is a routine one), and data-step-time (the milliseconds for which the step stays at least).
import { isForBrowser, isForControl, isWithin, shortcutOf } from "../base/focus.js";
import { root, say, unsay } from "../base/page.js";
import { endReplayOffer, offersReplay } from "./replay.js";
import { scaleToSpeed } from "./speed.js";

/**
 * @typedef {object} Steps What a page can play.
 * @property {() => HTMLElement | null} button
 * @property {() => boolean} isAtEnd reports whether nothing is left to play, so that the button plays from the start
 * @property {() => boolean} [isAtFirstFailure] reports whether the step shown is the run's first failure
 * @property {() => void} play calls startPlaying, and shows the first step or waits for it
 * @property {() => void} jump shows the next key event and stays there. With reduced motion, it replaces play.
 * @property {() => void} advance is called when the time given to advanceAfter is over
 * @property {() => void} [press] queues a press on Play, and calls togglePlaying at its turn
 * @property {() => void} [withdraw] cancels a queued press
 * @property {() => void} [stopped] is called whenever playing ends
 * @property {(wasPassing: boolean) => void} [paused] is called after stopped, unless another page is about to be shown
 * @property {() => boolean} [narrates] reports whether only key events have captions
 * @property {boolean} [isAside] the reader uses the page meanwhile, so only the button and Escape pause
 */

const hiddenSentence = "Playing has paused while the page was not in view.";

/** @type {Steps[]} */
const attachedSteps = [];
/** @type {Steps | null} */
let playingSteps = null;
let stepTimer = 0;
let ignoresSecondClick = false;

export const allowsMotion = () => !matchMedia("(prefers-reduced-motion: reduce)").matches;

/** @param {Steps} steps */
export const isPlaying = (steps) => playingSteps === steps;

/** Reports whether the step that is shown, or about to be, is a routine one, without a caption. */
export const isPassing = () => root.hasAttribute("data-passing");

/**
 * Returns for how many milliseconds each step of a chapter or a note stays.
 * @param {number} count of its steps
 */
export function chapterStepTime(count) {
  const total = 10000;
  const slowest = 900;
  const fastest = 300;
  return Math.max(fastest, Math.min(slowest, total / count));
}

/**
 * Lets the button of some steps play them.
 * @param {Steps} steps
 */
export function attachToPlayer(steps) {
  attachedSteps.push(steps);
}

/**
 * Does what a press on the button does.
 * @param {Steps} steps
 */
export function togglePlaying(steps) {
  if (isPlaying(steps)) pausePlaying();
  else if (allowsMotion()) steps.play();
  else steps.jump();
}

/**
 * Begins to play, and drops whatever was due.
 * @param {Steps} steps
 */
export function startPlaying(steps) {
  endReplayOffer();
  stopPlaying();
  playingSteps = steps;
  showPlayerState();
}

/**
 * Says how the next step is played, before it is drawn.
 * @param {number} time the milliseconds for which it stays at least, at the normal speed; 0 if playing ends there
 * @param {boolean} [passes] it is a routine one
 */
export function prepareStep(time, passes = false) {
  root.toggleAttribute("data-passing", passes);
  if (time) root.dataset.stepTime = `${Math.round(scaleToSpeed(time))}`;
  else delete root.dataset.stepTime;
}

/**
 * Lets the step stay for a time, and then advances.
 * @param {number} time milliseconds at the normal speed
 */
export function advanceAfter(time) {
  clearTimeout(stepTimer);
  stepTimer = setTimeout(next, scaleToSpeed(time));
}

/** Browser tests recognize the player's timer by the name of this function. */
function next() {
  playingSteps?.advance();
}

/** Stops at the step that is shown. It never waits for other inputs. */
export function pausePlaying() {
  const steps = playingSteps;
  const wasPassing = isPassing();
  if (!steps) return;
  stopPlaying();
  steps.paused?.(wasPassing);
}

/** Stops, because the caller shows something else. */
export function stopPlaying() {
  const steps = playingSteps;
  clearTimeout(stepTimer);
  playingSteps = null;
  prepareStep(0);
  steps?.stopped?.();
  unsay(hiddenSentence);
  showPlayerState();
}

/** Shows whether the page plays. A page calls it after it has drawn a step, which may have replaced the button. */
export function showPlayerState() {
  root.toggleAttribute("data-plays", playingSteps !== null);
  root.toggleAttribute("data-narrates", playingSteps?.narrates?.() ?? false);
  for (const steps of attachedSteps) {
    const button = steps.button();
    if (!button) continue;
    const offer = steps.isAtEnd() || offersReplay(steps) ? "Replay" : "Play";
    const label = isPlaying(steps) ? "Pause" : offer;
    if (button.textContent !== label) button.textContent = label; // the button may be held down
    if (button.hasAttribute("aria-pressed")) button.setAttribute("aria-pressed", `${isPlaying(steps)}`);
  }
}

/**
 * Returns the steps whose button an event is on.
 * @param {Event} event
 */
const pressedSteps = ({ target }) =>
  attachedSteps.find((steps) => target instanceof Node && steps.button()?.contains(target));

/**
 * Reports whether a key plays and pauses. Shift with Space scrolls back.
 * @param {KeyboardEvent} event
 */
export function isPlayKey(event) {
  if (isForBrowser(event)) return false;
  return event.key === " " ? !event.shiftKey : shortcutOf(event) === "k";
}

/**
 * Reports whether a key only moves to a control, or uses it.
 * @param {KeyboardEvent} event
 */
function usesControl(event) {
  if (/^(Tab|Shift|Control|Alt|Meta)$/.test(event.key)) return true;
  if (event.key === "Enter" && isWithin(event, "a, button, summary")) return true;
  return isForControl(event) && isWithin(event, "#pace, button, summary");
}

/** @type {KeyboardEvent | null} */
let pausingKey = null;

/**
 * Reports whether this key press has paused the player. Later listeners only see that nothing plays.
 * @param {KeyboardEvent} event
 */
export const isPausingKey = (event) => event === pausingKey;

/**
 * Pauses on any key that is not meant for a control. The key keeps its usual effect, unless it would play again.
 * @param {KeyboardEvent} event
 */
function pauseByKey(event) {
  if (event.key === "Escape") for (const steps of attachedSteps) steps.withdraw?.();
  if (!playingSteps || event.repeat || usesControl(event)) return;
  if (playingSteps.isAside && event.key !== "Escape") return;
  if (isPlayKey(event) && !isForControl(event)) event.preventDefault(); // in a text field, it is a letter
  pausingKey = event;
  pausePlaying();
}

/** @param {MouseEvent} event */
function pauseByMouse(event) {
  if (event.detail > 1 || playingSteps?.isAside) return;
  if (!pressedSteps(event) && !isWithin(event, "#pace")) pausePlaying();
}

/**
 * Drops the second click of a double click, which would pause what the first one has started. With reduced motion,
 * the button takes a step, so each click counts.
 * @param {MouseEvent} event
 */
function dropSecondClick(event) {
  if (event.detail === 1) {
    ignoresSecondClick = pressedSteps(event) ? allowsMotion() : isWithin(event, "[data-plays-to]");
  }
  if (event.detail < 2 || !ignoresSecondClick) return;
  event.preventDefault();
  event.stopImmediatePropagation();
}

/** @param {MouseEvent} event */
function handleClick(event) {
  const steps = pressedSteps(event);
  if (isWithin(event, "[popovertarget]") && !playingSteps?.isAside) pausePlaying(); // nothing plays on behind a menu
  if (!steps || event.defaultPrevented) return;
  if (isPlaying(steps)) {
    event.preventDefault(); // the button of a chapter is a link
    pausePlaying();
  } else if (steps.press) {
    steps.press();
  } else {
    togglePlaying(steps);
  }
}

addEventListener("keydown", pauseByKey, true);
addEventListener("mousedown", pauseByMouse, true);
addEventListener("click", dropSecondClick, true);
document.addEventListener("click", handleClick); // before the listeners of the window, which follow links
document.addEventListener("visibilitychange", () => {
  if (!playingSteps || !document.hidden) return; // a browser slows the clocks of a hidden page down
  pausePlaying();
  say(hiddenSentence);
});
