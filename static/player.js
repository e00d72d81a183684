// Play: the run goes on by itself. It rests at each key event for as long as its caption takes to
// read, and hurries through the routine steps in between. If the system asks for less motion, the
// next key event is shown at once.
//
// All state of Play is in this file. It asks for one step at a time and waits for it however long that
// takes, so it knows nothing of connections. It keeps its goal until the reader goes somewhere else.
import { hasNewPremise, headlineTime, showOpening, showPassing, showPremise } from "./caption.js";
import { isForControl } from "./focus.js";
import { carryOver, takeFragment } from "./history.js";
import { shortcutOf } from "./keys.js";
import { enqueue, navigate, newestPosition, pendingRequest, redraw, withdraw } from "./navigation.js";
import { root, say, unsay } from "./page.js";
import { awaitsEngine, waitsForEngine } from "./prerendered.js";
import { at } from "./stepaddress.js";
import { hasRoutine, isKeyEvent, passingTime, restAt, skips, stepPast, stopPast } from "./timeline.js";

const shortestFrame = 150; // milliseconds
const hiddenSentence = "Playing has paused while the page was not in view.";

let isPlaying = false;
let passes = false; // the step that is shown, or about to be, is a routine one
let goal = 0; // the step to which a link plays, such as "Watch it fail"; 0 if Play stops at a failure
let skipsKnown = false; // the reader has just seen the run unpatched
/** @type {ReturnType<typeof setTimeout> | undefined} */
let timer;
/** @type {(() => void) | null} What follows when the step that was asked for has arrived. */
let onArrival = null;
/** @type {typeof import("./opening.js") | undefined} */
let opening;
let askedAt = 0; // when the last step was asked for
let lag = 0; // how many milliseconds it took to arrive

const button = () => document.getElementById("play");
const reduced = () => matchMedia("(prefers-reduced-motion: reduce)").matches;

/** @param {string} id */
const select = (id) => /** @type {HTMLSelectElement | null} */ (document.getElementById(id));

/** @param {string} id */
const choice = (id) => select(id)?.value ?? "";

/** @param {Event} event @param {string} selector */
const isWithin = ({ target }, selector) => target instanceof Element && target.closest(selector) !== null;

/** Reports whether the step that is shown, or about to be, passes without a word. */
export const isPassing = () => passes;

/** Listens for what starts and pauses Play, and starts it if the fragment of the address says so. */
export function player() {
  addEventListener("click", (e) => isWithin(e, "#play") && pressButton());
  addEventListener("keydown", pauseByKey, true);
  addEventListener("mousedown", (e) => e.detail < 2 && !isWithin(e, "#play,#pace") && pause(), true);
  document.addEventListener("visibilitychange", () => {
    if (!isPlaying || !document.hidden) return;
    pause();
    say(hiddenSentence);
  });
  carryOver(() => (isPlaying ? encodeState() : ""));
  if (button() && !reduced()) startFromFragment();
  if (!isPlaying) delete root.dataset.watch;
}

/** Returns the fragment with which Play goes on after a page load. */
function encodeState() {
  const state = new URLSearchParams({ play: `${goal}`, skipsKnown: `${skipsKnown}`, pace: choice("pace") });
  return `#${state}`;
}

function startFromFragment() {
  if (takeFragment("watch")) {
    goal = newestPosition().step;
    resume();
  }
  const state = takeFragment("play");
  if (!state) return;
  const pace = [...(select("pace")?.options ?? [])].find(({ value }) => value === state.get("pace"));
  if (pace) pace.selected = true;
  goal = Math.max(0, Math.trunc(Number(state.get("play"))) || 0);
  skipsKnown = state.get("skipsKnown") === "true";
  setPlaying(true);
  rest();
}

/**
 * Any key pauses, except those that move to a control and use it. It then has its usual effect, unless that is to play.
 * @param {KeyboardEvent} e
 */
function pauseByKey(e) {
  if (e.key === "Escape") withdraw(button());
  if (!isPlaying || e.repeat || /^(Tab|Shift|Control|Alt|Meta)$/.test(e.key)) return;
  if (isForControl(e) && isWithin(e, "#pace, button, summary")) return;
  if (e.key === "Enter" && isWithin(e, "a, button, summary")) return;
  const isPlayKey = e.key === " " || shortcutOf(e) === "k";
  if (isPlayKey && !e.ctrlKey && !e.metaKey) e.preventDefault();
  pause();
}

/** Pause never waits for other inputs. */
function pressButton() {
  if (isPlaying) pause();
  else enqueue({ act: toggle, find: button, overtakes: waitsForEngine });
}

function toggle() {
  if (isPlaying || !button()) pause();
  else if (goal) resume();
  else begin();
}

/**
 * @param {number} step
 * @param {"playback" | "page"} kind
 * @param {boolean} isFirst only the first step adds to the history
 */
function goTo(step, kind, isFirst) {
  const position = at(newestPosition(), step, true);
  navigate({ url: position.url, kind, history: isFirst ? "push" : "replace", position });
}

/** Plays on to the goal, or from the start. */
function resume() {
  setPlaying(true);
  if (newestPosition().step < goal) return next();
  skipsKnown = false;
  show(0, false);
}

/**
 * Plays on to a step, once the page that was asked for is there.
 * @param {number} step
 * @param {string} [opening] says why that page is shown. Play then passes what the reader has seen unpatched.
 */
export function playTo(step, opening) {
  goal = step;
  skipsKnown = !!opening;
  setPlaying(true);
  onArrival = () => {
    if (opening) showOpening(opening);
    wait(opening ? headlineTime() : restAt(0, goal) / 2);
  };
}

function begin() {
  const { step, length } = newestPosition();
  setPlaying(!reduced());
  if (!reduced()) show(step >= length || (step === 0 && hasNewPremise()) ? 0 : stepPast(step, 1, skips()), true);
  else goTo(Math.min(stopPast(step >= length ? 0 : step, 1, length), lastStep()), "page", true);
}

/** Returns the step at which Play is going to stop, as far as the page tells. */
function lastStep() {
  const failure = Number(button()?.dataset.breaks);
  return Math.min(goal || failure || Infinity, newestPosition().length);
}

/** @param {number} step */
const isRest = (step) => step === 0 || step >= lastStep() || (isKeyEvent(step) && !(skipsKnown && lists("known", step)));

/** Reports whether a key event that the reader knows is among the steps that pass now. */
function skipsKeyEvent() {
  const { step, length } = newestPosition();
  return [stopPast(step + 1, -1, length), stopPast(step - 1, 1, length)].some((stop) => lists("known", stop));
}

/**
 * Reports whether a data attribute of the button lists a value.
 * @param {string} name
 * @param {number | string} value
 */
const lists = (name, value) => button()?.dataset[name]?.split(" ").includes(`${value}`) ?? false;

/**
 * Returns for how many milliseconds a routine step must be shown to be worth drawing. Shorter ones share
 * a frame, so that a slow machine does not fall behind.
 */
function frameTime() {
  if (awaitsEngine()) return Infinity; // only the rests are prerendered
  return Math.max(shortestFrame, hasRoutine() ? lag : 0);
}

/**
 * Goes to a step or to the end of its frame, and on from there when its time is over.
 * @param {number} first
 * @param {boolean} isFirst
 */
function show(first, isFirst) {
  const each = passingTime(hasRoutine() ? lastStep() : goal);
  let step = first, time = each;
  while (!isRest(step) && scaled(time) < frameTime()) {
    step = Math.min(stepPast(step, 1, skips()), lastStep());
    time += each;
  }
  passes = !isRest(step) && hasRoutine();
  if (isRest(step)) onArrival = rest; // so a slow network takes nothing of it
  else wait(time);
  askedAt = performance.now();
  goTo(step, "playback", isFirst);
  mark();
}

function rest() {
  const { step } = newestPosition();
  if (isFinished()) finish();
  else if (isKeyEvent(step) && hasRoutine()) wait(headlineTime());
  else {
    const time = Math.max(restAt(step, goal), showPremise());
    if ("premise" in root.dataset) pointAtPremise(scaled(time));
    wait(time);
  }
}

/** Loads the script that only the premise needs, and has it point. @param {number} time milliseconds */
async function pointAtPremise(time) {
  opening = await import("./opening.js").catch(() => undefined);
  opening?.pointAtPremise(time);
}

function endPremise() {
  opening?.endPremise();
  root.removeAttribute("data-premise");
}

/** @param {number} time milliseconds at the normal speed */
const scaled = (time) => (time * (+choice("pace") || 1000)) / 1000;

/** @param {number} time milliseconds at the normal speed */
function wait(time) {
  timer = setTimeout(next, scaled(time));
}

function next() {
  const { step } = newestPosition();
  endPremise();
  if (!button()) endPlay(); // it is another page
  else if (pendingRequest()) onArrival = () => wait(0);
  else if (isFinished()) finish();
  else show(Math.min(stepPast(step, 1, skips()), lastStep()), false);
}

/** Reports whether the step that is shown is the one at which Play was to stop. */
function isFinished() {
  const { step, length } = newestPosition();
  if (step >= Math.min(goal || length, length)) return true;
  if (goal || step === 0) return false;
  return !!document.querySelector("#view .lines .at-violation");
}

/** Stops, and gives the keyboard to the button that goes on with the story. */
function finish() {
  pause();
  const sequel = document.querySelector(".sequel"), focus = document.activeElement;
  if (sequel instanceof HTMLElement && (focus === document.body || focus?.closest("#schedule"))) sequel.focus({ preventScroll: true });
}

/** Is called when a page has been morphed in. */
export function arrived() {
  mark();
  if (passes) showPassing(skipsKnown && skipsKeyEvent());
  if (pendingRequest()) return;
  delete root.dataset.watch; // theme.js has hidden the end of the run
  if (askedAt) lag = performance.now() - askedAt;
  askedAt = 0;
  const due = onArrival;
  onArrival = null;
  due?.();
}

/** Stops where it is, and keeps the goal. */
function pause() {
  if (!isPlaying) return;
  if (passes && !pendingRequest()) redraw();
  setPlaying(false);
}

/** Stops and forgets the goal. The caller is about to show another page. */
export function endPlay() {
  goal = 0;
  skipsKnown = false;
  setPlaying(false);
}

/**
 * Starts or stops, and drops whatever was due.
 * @param {boolean} plays
 */
function setPlaying(plays) {
  clearTimeout(timer);
  endPremise();
  onArrival = null;
  passes = false;
  isPlaying = plays;
  unsay(hiddenSentence);
  mark();
}

/** Shows the state of Play, of which the page that comes in says nothing. */
function mark() {
  const play = button(), { step, length } = newestPosition();
  root.toggleAttribute("data-plays", isPlaying);
  root.toggleAttribute("data-narrates", isPlaying && hasRoutine());
  root.toggleAttribute("data-passing", passes);
  if (!play) return;
  const offer = step && step >= (goal || length) ? "Replay" : "Play";
  const label = isPlaying ? "Pause" : offer;
  if (play.textContent !== label) play.textContent = label; // the button may be held down
  play.setAttribute("aria-pressed", `${isPlaying}`);
}
