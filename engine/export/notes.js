// Shows saved notes one at a time, and plays the steps that lead to each.
import { isWithin } from "../../static/js/base/focus.js";
import { showStep } from "../../static/js/motion/motion.js";
import {
  allowsMotion,
  attach,
  chapterPace,
  prepareStep,
  showState,
  start,
  stop,
  wait,
} from "../../static/js/play/player.js";
import { $, each, listenForKeys, markup, runs, setFragment } from "./shell.js";

/** @type {(note: Element, selector: string) => HTMLElement} */
const partOf = (note, selector) => /** @type {HTMLElement} */ (note.querySelector(selector));

const notes = each(".note");
const own = notes.map((note) => ({ h: partOf(note, ".banner").innerHTML, p: partOf(note, ".drawing").innerHTML }));
let at = 0;
let shownStep = 0;

/** Returns the number of steps that lead to the note that is shown. */
const wayLength = () => runs[at].steps.length;

const steps = {
  button: () => $("play"),
  isAtEnd: () => shownStep === wayLength(),
  play() {
    start(steps);
    playStep(nextStep());
  },
  jump: () => draw(nextStep()), // saved notes know no key events
  advance: () => playStep(nextStep()),
};

const nextStep = () => (steps.isAtEnd() ? 0 : shownStep + 1);

/** @param {number} step */
function playStep(step) {
  const time = step < wayLength() ? chapterPace(wayLength()) : 0;
  prepareStep(time);
  draw(step);
  if (time) wait(time);
  else stop();
}

/** Draws a step on the way to the note that is shown. The last one is the note's own. @param {number} step */
function draw(step) {
  /** @param {"h" | "p"} name */
  const part = (name) => (step < wayLength() ? markup(at, step, name) : own[at][name]);
  const ahead = step - shownStep;
  shownStep = step;
  partOf(notes[at], ".banner").innerHTML = part("h");
  showStep(() => {
    partOf(notes[at], ".drawing").innerHTML = part("p");
  }, ahead);
  showState();
}

/** Shows a note, from 0. @type {(i: number, plays?: boolean) => void} */
function show(i, plays = false) {
  stop();
  draw(wayLength());
  at = Math.max(0, Math.min(notes.length - 1, i));
  shownStep = wayLength();
  for (const note of notes) note.hidden = note !== notes[at];
  $("n").textContent = `Note ${at + 1} of ${notes.length}`;
  $("go-back").toggleAttribute("disabled", at === 0);
  $("go-forward").toggleAttribute("disabled", at === notes.length - 1);
  $("play").toggleAttribute("disabled", !wayLength());
  if (plays && allowsMotion()) steps.play();
}

/** @param {number} by */
function turn(by) {
  if (!notes[at + by]) return;
  show(at + by, by > 0);
  setFragment(`#${at + 1}`); // no element has that name, so nothing scrolls
  partOf(notes[at], ".words h2").focus({ preventScroll: true });
}

$("go-back").addEventListener("click", () => turn(-1));
$("go-forward").addEventListener("click", () => turn(1));
listenForKeys((name, event) => {
  const by = { ArrowLeft: -1, ArrowRight: 1 }[name];
  return by && !isWithin(event, "pre") ? () => turn(by) : undefined;
});
attach(steps);
const named = () => show((Number.parseInt(location.hash.slice(1), 10) || 1) - 1);
addEventListener("hashchange", named);
document.documentElement.classList.add("step"); // until now, all notes stand under each other
named();
