// Reads what the timeline of a page says about its run: its key events, their positions, and how long steps stay.

/** Milliseconds for which Play rests at a step, at the normal speed. */
export const stepTimes = { plain: 1000, key: 1700, routine: 220, shortest: 40 };
/** Milliseconds that Play may spend on all steps of a kind on the way to a goal. */
const maxTotalTimes = { plain: 16000, routine: 3200 };

/** @returns {DOMStringMap} */
function timelineData() {
  const timeline = document.getElementById("slider")?.closest(".timeline");
  return timeline instanceof HTMLElement ? timeline.dataset : {};
}

/** @param {string | undefined} list */
export const parseSteps = (list) => (list ? list.split(" ").map(Number) : []);

/** Returns the steps that Next, Back and Play pass over. */
export const skippedSteps = () => parseSteps(timelineData().skips);

/**
 * Returns the step after or before a given one.
 * @param {number} step
 * @param {1 | -1} direction
 * @param {number[]} [skipped] the steps to pass over
 */
export function adjacentStep(step, direction, skipped = []) {
  let next = step + direction;
  while (skipped.includes(next)) next += direction;
  return next;
}

/**
 * Returns by how many steps the reader moves forward. One click on Next counts as one, even if it skips some steps.
 * @param {number} from
 * @param {number} to
 */
export const stepsAhead = (from, to) => (to === adjacentStep(from, 1, skippedSteps()) ? 1 : to - from);

/**
 * Returns the key event after or before a step. If there is none, it returns the last step or step 0.
 * @param {number} step
 * @param {1 | -1} direction
 * @param {number} last
 */
export function adjacentKeyEvent(step, direction, last) {
  const stops = parseSteps(timelineData().stops);
  if (direction > 0) return stops.find((stop) => stop > step) ?? last;
  return stops.filter((stop) => stop < step).pop() ?? 0;
}

/** Reports whether the model names its key events, so that all other steps are routine. */
export const hasRoutineSteps = () => "hurries" in timelineData();

/**
 * Reports whether a step is labelled on the timeline, or changes the value whose history the timeline shows.
 * @param {number} step
 */
export const isKeyEvent = (step) => parseSteps(timelineData().stops).includes(step);

/**
 * Returns for how many milliseconds Play shows a step that is not a key event.
 * @param {number} goal the step at which Play will stop, or 0. The further away it is, the faster Play goes.
 */
export function passingStepTime(goal) {
  const kind = hasRoutineSteps() ? "routine" : "plain";
  return Math.max(stepTimes.shortest, Math.min(stepTimes[kind], maxTotalTimes[kind] / goal));
}

/**
 * Returns for how many milliseconds Play shows a step that has no caption.
 * @param {number} step
 * @param {number} goal as for passingStepTime
 */
export function stepTimeAt(step, goal) {
  if (step === 0) return stepTimes.plain;
  return isKeyEvent(step) ? stepTimes.key : passingStepTime(goal);
}

/**
 * Converts a step to a position if from is 0, and a position to a step if it is 1.
 * The axis is linear between its knots.
 * @param {number} value
 * @param {0 | 1} from
 */
function convertOnAxis(value, from) {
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
export const timelinePositionOf = (step) => convertOnAxis(step, 0);

/**
 * Returns the step at a position of the timeline. It may be a fraction.
 * @param {number} position from 0 to 1
 */
export const stepAtPosition = (position) => convertOnAxis(position, 1);
