// Shows saved notes one at a time, and plays the steps that lead to each.
import { slide } from "../../static/stage.js";
import { $, each, markup, runs } from "./shell.js";

const longest = 10000, slowest = 900, fastest = 300; // milliseconds for a way, and for one step
const notes = each(".note");
const own = notes.map((note) => ({ h: note.querySelector(".banner").innerHTML, p: note.querySelector(".drawing").innerHTML }));
let at = 0, timer = 0;

/** Draws a step on the way to the note that is shown, and goes on to the note's own. @param {number} step */
function play(step) {
  const way = runs[at].steps.length, part = (name) => (step < way ? markup(at, step, name) : own[at][name]);
  clearTimeout(timer);
  notes[at].querySelector(".banner").innerHTML = part("h");
  slide(() => { notes[at].querySelector(".drawing").innerHTML = part("p"); });
  if (step < way) timer = setTimeout(play, Math.max(fastest, Math.min(slowest, longest / way)), step + 1);
}

/** Shows a note, from 0. @type {(i: number, plays?: boolean) => void} */
function show(i, plays = false) {
  play(Infinity);
  at = Math.max(0, Math.min(notes.length - 1, i));
  for (const note of notes) note.hidden = note !== notes[at];
  $("n").textContent = `Note ${at + 1} of ${notes.length}`;
  [$("go-back").disabled, $("go-forward").disabled, $("play").disabled] = [at === 0, at === notes.length - 1, !runs[at].steps.length];
  if (plays && !matchMedia("(prefers-reduced-motion: reduce)").matches) play(0);
}

/** @param {number} by */
function turn(by) {
  if (!notes[at + by]) return;
  show(at + by, by > 0);
  history.replaceState(null, "", `#${at + 1}`); // no element has that name, so nothing scrolls
  notes[at].querySelector(".words h2").focus({ preventScroll: true });
}

$("go-back").addEventListener("click", () => turn(-1));
$("go-forward").addEventListener("click", () => turn(1));
$("play").addEventListener("click", () => play(0));
addEventListener("keydown", (e) => {
  const by = { ArrowLeft: -1, ArrowRight: 1 }[e.key];
  if (by && !e.ctrlKey && !e.metaKey && !e.altKey && !e.target.closest("pre")) turn(by);
});
const named = () => show((Number.parseInt(location.hash.slice(1), 10) || 1) - 1);
addEventListener("hashchange", named);
document.documentElement.classList.add("step"); // until now, all notes stand under each other
named();
