// Shows saved notes one at a time, and plays the steps that lead to each.
import { isWithin } from "../../static/js/base/focus.js";
import { showStep } from "../../static/js/motion/motion.js";
import {
  advanceAfter,
  allowsMotion,
  attachToPlayer,
  chapterStepTime,
  prepareStep,
  showPlayerState,
  startPlaying,
  stopPlaying,
} from "../../static/js/play/player.js";
import { elementByID, findAll, listenForKeys, runs, setFragment, stepMarkup } from "./shell.js";

/** @type {(note: Element, selector: string) => HTMLElement} */
const partOf = (note, selector) => /** @type {HTMLElement} */ (note.querySelector(selector));

const notes = findAll(".note");
/** The headline (h) and the drawing (p) of each note's own step. */
const noteMarkup = notes.map((note) => ({
  h: partOf(note, ".banner").innerHTML,
  p: partOf(note, ".drawing").innerHTML,
}));
let noteIndex = 0;
let shownStep = 0;

/** Returns the number of steps that lead to the note that is shown. */
const wayLength = () => runs[noteIndex].steps.length;

const noteSteps = {
  button: () => elementByID("play"),
  isAtEnd: () => shownStep === wayLength(),
  play() {
    startPlaying(noteSteps);
    playStep(nextStep());
  },
  jump: () => drawStep(nextStep()), // saved notes know no key events
  advance: () => playStep(nextStep()),
};

const nextStep = () => (noteSteps.isAtEnd() ? 0 : shownStep + 1);

/** @param {number} step */
function playStep(step) {
  const time = step < wayLength() ? chapterStepTime(wayLength()) : 0;
  prepareStep(time);
  drawStep(step);
  if (time) advanceAfter(time);
  else stopPlaying();
}

/**
 * Draws a step on the way to the note that is shown. The last one is the note's own.
 * @param {number} step
 */
function drawStep(step) {
  /** @param {"h" | "p"} name */
  const part = (name) => (step < wayLength() ? stepMarkup(noteIndex, step, name) : noteMarkup[noteIndex][name]);
  const ahead = step - shownStep;
  shownStep = step;
  partOf(notes[noteIndex], ".banner").innerHTML = part("h");
  showStep(() => {
    partOf(notes[noteIndex], ".drawing").innerHTML = part("p");
  }, ahead);
  showPlayerState();
}

/** Shows the note with an index. @type {(i: number, plays?: boolean) => void} */
function showNote(i, plays = false) {
  stopPlaying();
  drawStep(wayLength());
  noteIndex = Math.max(0, Math.min(notes.length - 1, i));
  shownStep = wayLength();
  for (const note of notes) note.hidden = note !== notes[noteIndex];
  elementByID("n").textContent = `Note ${noteIndex + 1} of ${notes.length}`;
  elementByID("go-back").toggleAttribute("disabled", noteIndex === 0);
  elementByID("go-forward").toggleAttribute("disabled", noteIndex === notes.length - 1);
  elementByID("play").toggleAttribute("disabled", !wayLength());
  if (plays && allowsMotion()) noteSteps.play();
}

/** @param {number} by */
function turnNote(by) {
  if (!notes[noteIndex + by]) return;
  showNote(noteIndex + by, by > 0);
  setFragment(`#${noteIndex + 1}`); // no element has that name, so nothing scrolls
  partOf(notes[noteIndex], ".words h2").focus({ preventScroll: true });
}

elementByID("go-back").addEventListener("click", () => turnNote(-1));
elementByID("go-forward").addEventListener("click", () => turnNote(1));
listenForKeys((name, event) => {
  const by = { ArrowLeft: -1, ArrowRight: 1 }[name];
  return by && !isWithin(event, "pre") ? () => turnNote(by) : undefined;
});
attachToPlayer(noteSteps);
const showNoteInFragment = () => showNote((Number.parseInt(location.hash.slice(1), 10) || 1) - 1);
addEventListener("hashchange", showNoteInFragment);
document.documentElement.classList.add("step"); // without this class, all notes show at once
showNoteInFragment();
