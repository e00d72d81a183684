// The steps that the player plays on Run. It rests at each key event for as long as its caption takes to read, and
// hurries through the routine steps in between.
//
// It asks for one step at a time and waits for it however long that takes, so it knows nothing of connections.
// It keeps its goal until the reader goes somewhere else.
import { hasNewPremise, headlineTime, shortestStay, showOpening, showPassing, showPremise } from "../play/caption.js";
import { carryOver, takeFragment } from "../navigation/history.js";
import {
  enqueue,
  isStepPage,
  navigate,
  newestPosition,
  pendingRequest,
  redraw,
  withdraw,
} from "../navigation/navigation.js";
import { endPremise, pointAtPremise } from "../play/opening.js";
import { root, view } from "../base/page.js";
import {
  allowsMotion,
  attach,
  isPassing,
  isPlaying,
  pause,
  prepareStep,
  showState,
  start,
  stop,
  toggle,
  wait,
} from "../play/player.js";
import { awaitsEngine, waitsForEngine } from "../navigation/prerendered.js";
import { notePlace, offersReplay } from "../play/replay.js";
import { restoreSpeed, scaled } from "../play/speed.js";
import { at } from "../navigation/stepaddress.js";
import { hasRoutine, isKeyEvent, passingTime, restAt, skips, stepPast, stopPast } from "../base/timeline.js";
import { hasWayOn, takeWayOn } from "./wayon.js";

const shortestFrame = 150; // milliseconds

let goal = 0; // the step to which a link plays, such as "Watch it fail"; 0 if Play stops at a failure
let skipsKnown = false; // the reader has just seen the run unpatched
/** @type {(() => void) | null} What follows when the step that was asked for has arrived. */
let onArrival = null;
let askedAt = 0; // when the last step was asked for
let lag = 0; // how many milliseconds it took to arrive

const button = () => document.getElementById("play");

/** @type {import("../play/player.js").Steps} */
const run = {
  button,
  isAtEnd() {
    const { step, length } = newestPosition();
    return step > 0 && step >= (goal || length) && !hasWayOn();
  },
  isAtFirstFailure: () => button()?.hasAttribute("data-at-first-failure") ?? false,
  play,
  jump,
  advance,
  press: () =>
    enqueue({ act: () => button() && toggle(run), find: button, overtakes: waitsForEngine, isNext: hasWayOn() }),
  withdraw: () => withdraw(button()),
  stopped() {
    endPremise();
    onArrival = null;
  },
  paused: (wasPassing) => wasPassing && redraw(), // a routine step lacks its words
  narrates: hasRoutine,
};

/** Attaches the run to the player, and plays it if the fragment of the address says so. */
export function resumeRun() {
  attach(run);
  noteReadersPlace();
  carryOver(() => (isPlaying(run) ? encodeState() : ""));
  if (button() && allowsMotion()) startFromFragment();
  if (!isPlaying(run)) delete root.dataset.watch;
  showState();
}

/**
 * Tells replay.js which step the reader is at. A step that was requested but not yet drawn counts too: Next and Back
 * in quick succession are a move, although the page never changes.
 */
function noteReadersPlace() {
  if (isStepPage()) notePlace(`${newestPosition().step} ${view()?.dataset.digest}`);
}

/** Returns the fragment with which Play goes on after a page load. */
function encodeState() {
  const state = new URLSearchParams({ play: `${goal}`, skipsKnown: `${skipsKnown}` });
  return `#${state}`;
}

function startFromFragment() {
  if (takeFragment("watch")) {
    goal = newestPosition().step;
    resume();
  }
  const state = takeFragment("play");
  if (!state) return;
  goal = Math.max(0, Math.trunc(Number(state.get("play"))) || 0);
  skipsKnown = state.get("skipsKnown") === "true";
  start(run);
  rest();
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

function play() {
  if (hasWayOn() && !offersReplay(run)) playWayOn();
  else if (goal) resume();
  else begin();
}

/** Holds the election, or ends the fault, before which Play has stopped. Then it plays on. */
function playWayOn() {
  takeWayOn(); // this ends playing, and forgets the goal
  start(run);
  onArrival = () => (isFinished() ? finish() : wait(headlineTime()));
}

/** Plays on to the goal, or from the start. */
function resume() {
  start(run);
  if (newestPosition().step < goal) return advance();
  skipsKnown = false;
  show(0, false);
}

/**
 * Plays on to a step, once the page that was asked for is there.
 * @param {number} step
 * @param {string} [opening] says why that page is shown. Play then passes what the reader has seen unpatched.
 * @param {boolean} [isUnseen] the reader has seen nothing of the run, so Play passes no key event
 */
export function playTo(step, opening, isUnseen = false) {
  goal = step;
  skipsKnown = !!opening && !isUnseen;
  start(run);
  onArrival = () => {
    if (opening) showOpening(opening);
    wait(opening ? headlineTime() : restAt(0, goal) / 2);
  };
}

function begin() {
  const { step, length } = newestPosition();
  const restarts = step >= length || offersReplay(run);
  start(run);
  show(restarts || (step === 0 && hasNewPremise()) ? 0 : stepPast(step, 1, skips()), true);
}

function jump() {
  if (offersReplay(run)) return goTo(0, "page", true);
  if (hasWayOn()) return takeWayOn();
  const { step, length } = newestPosition();
  goTo(Math.min(stopPast(step >= length ? 0 : step, 1, length), lastStep()), "page", true);
}

/** Returns the step at which Play is going to stop, as far as the page tells. */
function lastStep() {
  const failure = Number(button()?.dataset.breaks);
  return Math.min(goal || failure || Infinity, newestPosition().length);
}

/** @param {number} step */
const isRest = (step) =>
  step === 0 || step >= lastStep() || (isKeyEvent(step) && !(skipsKnown && lists("known", step)));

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
  let step = first;
  let time = each;
  while (!isRest(step) && scaled(time) < frameTime()) {
    step = Math.min(stepPast(step, 1, skips()), lastStep());
    time += each;
  }
  if (isRest(step)) {
    prepareStep(step < lastStep() ? shortestStay(step, goal) : 0);
    onArrival = rest; // so a slow network takes nothing of it
  } else {
    prepareStep(time, hasRoutine());
    wait(time);
  }
  askedAt = performance.now();
  goTo(step, "playback", isFirst);
  showState();
}

function rest() {
  const { step } = newestPosition();
  if (isFinished()) {
    finish();
  } else if (isKeyEvent(step) && hasRoutine()) {
    wait(headlineTime());
  } else {
    const time = Math.max(restAt(step, goal), showPremise());
    if ("premise" in root.dataset) pointAtPremise(scaled(time));
    wait(time);
  }
}

function advance() {
  const { step } = newestPosition();
  endPremise();
  if (!button()) {
    endPlay(); // it is another page
  } else if (pendingRequest()) {
    onArrival = () => wait(0);
  } else if (isFinished()) {
    finish();
  } else {
    show(Math.min(stepPast(step, 1, skips()), lastStep()), false);
  }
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
  if (hasWayOn()) return; // that button is Play
  const sequel = document.querySelector(".sequel");
  const focus = document.activeElement;
  if (sequel instanceof HTMLElement && (focus === document.body || focus?.closest("#schedule"))) {
    sequel.focus({ preventScroll: true });
  }
}

/** Is called when a page has been morphed in. */
export function arrived() {
  restoreSpeed();
  noteReadersPlace();
  showState();
  if (isPassing()) showPassing(skipsKnown && skipsKeyEvent());
  if (pendingRequest()) return;
  delete root.dataset.watch; // theme.js has hidden the end of the run
  if (askedAt) lag = performance.now() - askedAt;
  askedAt = 0;
  const due = onArrival;
  onArrival = null;
  due?.();
}

/** Stops and forgets the goal. The caller is about to show another page. */
export function endPlay() {
  goal = 0;
  skipsKnown = false;
  noteReadersPlace();
  stop();
}
