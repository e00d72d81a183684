// Playing: the run goes on by itself, one step at a time. Any key and any press pause it, except
// those that move to a link or button and use it. If the system asks for less motion, the next
// key event is shown at once.
import { root, say, view } from "./page.js";
import { restAt, skips, stepPast, stopPast } from "./timeline.js";

const value = (id) => document.getElementById(id)?.value ?? "";
const reduced = () => matchMedia("(prefers-reduced-motion: reduce)").matches;

let timer = 0, moves;
let goal = 0; // the step at which a run fails, while somebody watches it

// player listens. to goes to a step of the run, in the place of the one that is shown
// unless it begins; at gives the step that is shown last and the length of its run, and
// whether an answer is still to come.
export function player(all) {
  moves = all;
  addEventListener("click", (e) => e.target.closest?.("#play") && toggle());
  addEventListener("change", (e) => e.target.id === "pace" && mark());
  addEventListener("keydown", (e) => {
    if (!timer || e.target.id === "pace" || /^(Tab|Shift|Control|Alt|Meta)$/.test(e.key)) return;
    if (/^(Enter| )$/.test(e.key) && e.target.closest?.("a, button, summary")) return;
    e.preventDefault();
    e.stopPropagation();
    pause();
  }, true);
  if (root.dataset.watch) watch(1400);
  document.addEventListener("visibilitychange", () => timer && document.hidden && (pause(), say("Playing has paused while the page was not in view.")));
  addEventListener("pointerdown", (e) => timer && !e.target.closest?.("#play,#pace") && pause(), true);
}

const toggle = () => (timer ? pause() : goal ? again() : begin());

// watch plays a run from its start to the step of the address, once there is a socket.
function watch(patience) {
  if (!("live" in root.dataset)) {
    if (patience > 0) setTimeout(watch, 50, patience - 50);
    else delete root.dataset.watch; // it stands at the failure
    return;
  }
  history.replaceState(null, "", location.pathname + location.search);
  goal = moves.at().step;
  again();
}

// again plays on to the failure, or from the start.
function again() {
  root.dataset.watch = "now";
  timer = setTimeout(next, pace(0));
  if (moves.at().step >= goal) moves.to(0, false);
  mark();
}

// playTo plays on to a step, once the page that was asked for is there.
export function playTo(step) {
  clearTimeout(timer);
  goal = step;
  timer = setTimeout(next, pace(0) / 2);
}

// watched ends the watching when the reader has gone somewhere else.
export function watched() {
  if (timer || !goal) return;
  goal = 0;
  delete root.dataset.watch;
}

function begin() {
  const { step, length } = moves.at();
  timer = 0;
  if (length === null) timer = setTimeout(begin, 50); // the page that was asked for will say it
  else if (!reduced()) show(step >= length ? 0 : stepPast(step, 1, skips()), true);
  else if (value("until") === "cell") document.querySelector("#running [value=until]").click();
  else moves.to(ends(), true);
  mark();
}

// pace is the time for which a step is shown, at the chosen speed.
const pace = (step) => (restAt(step, goal) * (+value("pace") || 1000)) / 1000;

const shortestFrame = 150; // milliseconds; a slow machine would fall behind if it drew more

// show goes to a step, and on from there when its time is over. On a long way to a failure, routine
// steps share a frame.
function show(first, isFirst) {
  let step = first, time = pace(step);
  while (step < goal && time < shortestFrame) {
    step = Math.min(stepPast(step, 1, skips()), goal);
    time += pace(step);
  }
  moves.to(step, isFirst);
  timer = setTimeout(next, step < (goal || moves.at().length) ? time : 0);
}

// ends is the step to which it jumps: the next key event, or that to which it would play.
function ends() {
  const breaks = +document.getElementById("play").dataset.breaks, { step, length } = moves.at();
  if (value("until") === "broken" && breaks) return breaks;
  return stopPast(step >= length ? 0 : step, 1, length);
}

function next() {
  const { step, length, waits } = moves.at();
  if (!document.getElementById("play")) return pause(); // it is another page
  if (!waits && (step >= (goal || length) || (!goal && stops()))) return pause();
  if (waits) timer = setTimeout(next, 15); // what the network is too slow for is waited for
  else show(Math.min(stepPast(step, 1, skips()), goal || length), false);
}

// stops reports whether the step that is shown is what it was to play until.
function stops() {
  return {
    broken: () => !!view().querySelector(".lines .at-violation"),
    cell: () => document.getElementById("play").dataset.changed.split(" ").includes(value("cell")),
  }[value("until")]?.() ?? false;
}

function pause() {
  clearTimeout(timer);
  timer = 0;
  mark();
}

// mark has the button say what pressing it does; the page that comes in says nothing of it.
export function mark() {
  const play = document.getElementById("play");
  if (!play) return;
  const { step, length } = moves.at();
  play.textContent = timer ? "Pause" : step && step >= (goal || length) ? "Play again" : "Play";
  play.setAttribute("aria-pressed", `${!!timer}`);
}

// halt is pause for whoever leaves the schedule.
export const halt = () => timer && pause();
