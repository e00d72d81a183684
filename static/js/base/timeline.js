// What the timeline of a page says about its run, and dragging along it.

/** Milliseconds for which Play rests at a step, at the normal speed. */
export const rests = { plain: 1000, key: 1700, routine: 220, shortest: 40 };
/** Milliseconds that Play may spend on all steps of a kind on the way to a goal. */
const totals = { plain: 16000, routine: 3200 };

/** @returns {DOMStringMap} */
function timelineData() {
  const timeline = document.getElementById("slider")?.closest(".timeline");
  return timeline instanceof HTMLElement ? timeline.dataset : {};
}

/** @param {string | undefined} list */
export const stepsIn = (list) => (list ? list.split(" ").map(Number) : []);

/** Returns the steps that Next, Back and Play pass over. */
export const skips = () => stepsIn(timelineData().skips);

/**
 * Returns the step after or before a given one.
 * @param {number} step
 * @param {1 | -1} direction
 * @param {number[]} [skipped] the steps to pass over
 */
export function stepPast(step, direction, skipped = []) {
  let next = step + direction;
  while (skipped.includes(next)) next += direction;
  return next;
}

/**
 * Returns by how many steps the reader goes on. The step to which Next leads is one ahead, even if Next passes over some.
 * @param {number} from
 * @param {number} to
 */
export const stepsAhead = (from, to) => (to === stepPast(from, 1, skips()) ? 1 : to - from);

/**
 * Returns the key event after or before a step, or else that end of the run.
 * @param {number} step
 * @param {1 | -1} direction
 * @param {number} last
 */
export function stopPast(step, direction, last) {
  const stops = stepsIn(timelineData().stops);
  return direction > 0 ? (stops.find((n) => n > step) ?? last) : (stops.filter((n) => n < step).pop() ?? 0);
}

/** Reports whether the model names its key events, so that all other steps are routine. */
export const hasRoutine = () => "hurries" in timelineData();

/**
 * Reports whether the timeline names a step, or the value whose history it shows changes there.
 * @param {number} step
 */
export const isKeyEvent = (step) => stepsIn(timelineData().stops).includes(step);

/**
 * Returns for how many milliseconds Play shows a step that is no key event.
 * @param {number} goal the step that somebody is waiting for, or 0
 */
export function passingTime(goal) {
  const kind = hasRoutine() ? "routine" : "plain";
  return Math.max(rests.shortest, Math.min(rests[kind], totals[kind] / goal));
}

/**
 * Returns for how many milliseconds Play shows a step that has no caption.
 * @param {number} step
 * @param {number} goal as for passingTime
 */
export function restAt(step, goal) {
  if (step === 0) return rests.plain;
  return isKeyEvent(step) ? rests.key : passingTime(goal);
}

/**
 * Converts between steps (0) and positions (1). The axis is linear between its knots.
 * @param {number} value
 * @param {0 | 1} from
 */
function alongAxis(value, from) {
  const knots = (timelineData().axis ?? "0:0 1:1").split(" ").map((knot) => knot.split(":").map(Number));
  const after = knots.findIndex((knot) => knot[from] > value);
  const i = after < 0 ? knots.length - 1 : Math.max(1, after);
  const a = knots[i - 1];
  const b = knots[i];
  const to = 1 - from;
  return a[to] + ((b[to] - a[to]) * (value - a[from])) / (b[from] - a[from] || 1);
}

/**
 * Returns where a step is on the timeline, from 0 to 1.
 * @param {number} step
 */
export const positionOf = (step) => alongAxis(step, 0);

let isScrubbing = false;

/**
 * Moves the slider to the step under the pointer. In a history, that is the step whose value is there.
 * @param {PointerEvent} event
 */
function scrub(event) {
  const slider = document.getElementById("slider");
  const box = slider?.parentElement?.getBoundingClientRect();
  if (!(slider instanceof HTMLInputElement) || !box || !slider.offsetWidth) return;
  const was = slider.value;
  const round = slider.closest(".has-history") ? Math.floor : Math.round;
  slider.value = `${round(alongAxis((event.clientX - box.left) / box.width, 1))}`;
  // While inputs wait, the slider lags behind them, so a press on its own step is a move too.
  const mayReturn = event.type !== "pointermove" && document.documentElement.matches("[data-busy~=step]");
  if (slider.value !== was || mayReturn) slider.dispatchEvent(new Event("input", { bubbles: true }));
}

addEventListener("pointerdown", (event) => {
  const { target } = event;
  isScrubbing =
    !event.button &&
    target instanceof Element &&
    !target.closest("a,button") &&
    !!target.closest(".lines")?.querySelector("#slider");
  if (isScrubbing && event.pointerType === "mouse") scrub(event); // a finger may be about to scroll
});
addEventListener("pointermove", (event) => isScrubbing && event.buttons && scrub(event));
addEventListener("pointerup", (event) => {
  if (isScrubbing && event.pointerType !== "mouse") scrub(event);
  isScrubbing = false;
});
