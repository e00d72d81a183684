// Play: the run goes on by itself. It rests at each key event for as long as its caption takes to
// read, and hurries through the routine steps in between. Any key and any press pause it, except
// those that move to a link or button and use it. If the system asks for less motion, the next
// key event is shown at once.
import { isPassing, readingTime, setPassing, showCaption } from "./caption.js";
import { say } from "./page.js";
import { hasRoutine, isKeyEvent, passingTime, restAt, skips, stepPast, stopPast } from "./timeline.js";

/**
 * @typedef {object} Moves What Play can do with the page.
 * @property {() => {url: string, step: number, length: number, waits: boolean}} at gives the step that was asked
 *   for last and the length of its run, which are null until an answer has them, and whether one is still to come
 * @property {(step: number, isFirst: boolean) => void} to goes to a step. Only the first adds to the history.
 * @property {() => void} redraw asks for the step that is shown once more
 */

const root = document.documentElement;
const shortestFrame = 150; // milliseconds

/** @type {Moves} */
let moves;
/** @type {ReturnType<typeof setTimeout> | undefined} */
let timer;
let isPlaying = false;
let askedAt = 0; // when the last step was asked for
let lag = 0; // how many milliseconds it took to arrive
let goal = 0; // the step to which a link plays, such as "Watch it fail"
let pausedAt = ""; // the address at which Play has stopped, and from which it can go on to the goal
let skipsKnown = false; // the reader has just seen the run unpatched
/** @type {{caption?: string} | null} The rest that begins when its step has arrived. */
let dueRest = null;
/** @type {{url: string, caption: string} | null} What is said at the step that is shown. */
let said = null;

const button = () => document.getElementById("play");
const reduced = () => matchMedia("(prefers-reduced-motion: reduce)").matches;

/** @param {string} id */
const choice = (id) => /** @type {HTMLSelectElement | null} */ (document.getElementById(id))?.value ?? "";

/** @param {Event} event @param {string} selector */
const isWithin = ({ target }, selector) => target instanceof Element && target.closest(selector) !== null;

/**
 * Listens for what starts and pauses Play.
 * @param {Moves} all
 */
export function player(all) {
  moves = all;
  addEventListener("click", (e) => isWithin(e, "#play") && toggle());
  addEventListener("keydown", pauseByKey, true);
  addEventListener("pointerdown", (e) => isPlaying && !isWithin(e, "#play,#pace") && pause(), true);
  document.addEventListener("visibilitychange", () => {
    if (!isPlaying || !document.hidden) return;
    pause();
    say("Playing has paused while the page was not in view.");
  });
  if (root.dataset.watch) watch(1400);
}

/** @param {KeyboardEvent} e */
function pauseByKey(e) {
  if (!isPlaying || isWithin(e, "#pace") || /^(Tab|Shift|Control|Alt|Meta)$/.test(e.key)) return;
  if (/^(Enter| )$/.test(e.key) && isWithin(e, "a, button, summary")) return;
  e.preventDefault();
  e.stopPropagation();
  pause();
}

function toggle() {
  if (isPlaying) pause();
  else if (goal) resume();
  else begin();
}

/**
 * Plays a run from its start to the step of the address, once there is a socket.
 * @param {number} patience for how many more milliseconds it waits for that
 */
function watch(patience) {
  if ("live" in root.dataset) {
    history.replaceState(null, "", location.pathname + location.search);
    goal = moves.at().step;
    resume();
  } else if (patience > 0) setTimeout(watch, 50, patience - 50);
  else delete root.dataset.watch; // it stands at the failure
}

/** Plays on to the goal, or from the start. */
function resume() {
  root.dataset.watch = "now";
  setPlaying(true);
  if (moves.at().step < goal) return next();
  skipsKnown = false;
  show(0, false);
}

/**
 * Plays on to a step, once the page that was asked for is there.
 * @param {number} step
 * @param {string} [opening] the caption of that page. Play then rests only where the patch changes the run.
 */
export function playTo(step, opening) {
  halt();
  goal = step;
  skipsKnown = !!opening;
  setPlaying(true);
  if (opening) dueRest = { caption: opening };
  else wait(restAt(0, goal) / 2);
}

function begin() {
  const { step, length } = moves.at();
  skipsKnown = false;
  setPlaying(length === null || !reduced());
  if (length === null) timer = setTimeout(begin, 50); // the page that was asked for will say it
  else if (!reduced()) show(step >= length ? 0 : stepPast(step, 1, skips()), true);
  else if (choice("until") === "cell") /** @type {HTMLElement} */ (document.querySelector("#running [value=until]")).click();
  else moves.to(Math.min(stopPast(step >= length ? 0 : step, 1, length), lastStep()), true);
}

/** Returns the step at which Play is going to stop, as far as the page tells. */
function lastStep() {
  const failure = choice("until") === "broken" ? Number(button()?.dataset.breaks) : 0;
  return Math.min(goal || failure || Infinity, moves.at().length);
}

/** @param {number} step */
const isRest = (step) => step === 0 || step >= lastStep() || (isKeyEvent(step) && !(skipsKnown && lists("known", step)));

/**
 * Reports whether a data attribute of the button lists a value.
 * @param {string} name
 * @param {number | string} value
 */
const lists = (name, value) => button()?.dataset[name]?.split(" ").includes(`${value}`) ?? false;

/**
 * Goes to a step, and on from there when its time is over. Routine steps share a frame if each would
 * be too short to draw, so that a slow machine does not fall behind.
 * @param {number} first
 * @param {boolean} isFirst
 */
function show(first, isFirst) {
  const each = passingTime(hasRoutine() ? lastStep() : goal), needsEach = !goal && choice("until") === "cell";
  let step = first, time = each;
  while (!isRest(step) && !needsEach && scaled(time) < Math.max(shortestFrame, hasRoutine() ? lag : 0)) {
    step = Math.min(stepPast(step, 1, skips()), lastStep());
    time += each;
  }
  const rests = isRest(step);
  dueRest = rests ? {} : null;
  setPassing(!rests && hasRoutine());
  askedAt = performance.now();
  moves.to(step, isFirst);
  if (!rests) wait(time);
}

/** @param {number} time milliseconds at the normal speed */
const scaled = (time) => (time * (+choice("pace") || 1000)) / 1000;

/** @param {number} time milliseconds at the normal speed */
function wait(time) {
  timer = setTimeout(next, scaled(time));
}

function next() {
  const { step, waits } = moves.at();
  if (!button()) halt(); // it is another page
  else if (waits) timer = setTimeout(next, 15); // what the network is too slow for is waited for
  else if (isFinished()) finish();
  else show(Math.min(stepPast(step, 1, skips()), lastStep()), false);
}

/** Reports whether the step that is shown is the one at which Play was to stop. */
function isFinished() {
  const { step, length } = moves.at();
  if (step >= Math.min(goal || length, length)) return true;
  if (goal || step === 0) return false;
  return choice("until") === "cell" ? lists("changed", choice("cell")) : choice("until") === "broken" && !!document.querySelector("#view .lines .at-violation");
}

/** Stops, and gives the keyboard to the button that goes on with the story. */
function finish() {
  pause();
  const sequel = document.querySelector(".sequel"), focus = document.activeElement;
  if (sequel instanceof HTMLElement && (focus === document.body || focus?.closest("#schedule"))) sequel.focus({ preventScroll: true });
}

/** Is called when a page has arrived. A rest begins only now, so a slow network takes nothing of it. */
export function arrived() {
  const { url, step, waits } = moves.at();
  if (askedAt && !waits) [lag, askedAt] = [performance.now() - askedAt, 0];
  if (dueRest && !waits) {
    const isLast = !dueRest.caption && isFinished(); // the page itself says more than a caption
    const caption = isLast ? "" : (dueRest.caption ?? button()?.dataset.caption);
    dueRest = null;
    said = caption ? { url, caption } : null;
    if (isLast) finish();
    else wait(caption ? readingTime(caption) : restAt(step, goal));
  } else if (said?.url !== url) {
    said = null;
    if (!isPlaying) forgetGoal();
  }
  if (said) showCaption(said.caption);
  mark();
}

/** Ends the way of a link when the reader has gone somewhere else. */
function forgetGoal() {
  if (moves.at().url === pausedAt) return;
  goal = 0;
  delete root.dataset.watch;
}

/** Stops where it is. If a part of the page was held, it catches up. */
function pause() {
  const wasPassing = isPassing();
  halt();
  pausedAt = moves.at().url;
  if (wasPassing && !moves.at().waits) moves.redraw();
}

/** Is pause for whoever leaves the run. */
export function halt() {
  clearTimeout(timer);
  dueRest = null;
  setPassing(false);
  setPlaying(false);
}

/** @param {boolean} plays */
function setPlaying(plays) {
  isPlaying = plays;
  mark();
}

/** Has the button say what pressing it does. The page that comes in says nothing of that. */
function mark() {
  const play = button(), { step, length } = moves.at();
  root.toggleAttribute("data-narrates", isPlaying && hasRoutine());
  if (!play) return;
  play.textContent = isPlaying ? "Pause" : step && step >= (goal || length) ? "Play again" : "Play";
  play.setAttribute("aria-pressed", `${isPlaying}`);
}
