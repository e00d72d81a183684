// The inputs that move along the run that is shown: Back, Next, their keys and the slider.
import { enqueue, isStepPage, navigate, newestPosition, pendingRequest, shownPage } from "../navigation/navigation.js";
import { view } from "../base/page.js";
import { isPressWaitingForEngine } from "../navigation/prerendered.js";
import { continuesDrag } from "../base/scrub.js";
import { keepsVote } from "../teach/room.js";
import { moveTargets, runAtStep } from "../navigation/stepaddress.js";
import { takeContinuation } from "../run/wayon.js";

/** @import { Input, Request } from "../navigation/navigation.js" */

/** Reports whether the page has Back and Next for its steps. A chapter has them for chapters. */
export const hasSteps = () => isStepPage() && !view()?.dataset.chapter;

/** Returns the earliest step that the reader can go to. The events that set up a task cannot be undone. */
const firstStep = () => Number(view()?.dataset.firstStep ?? 0);

/**
 * Reports whether the address of a step can be computed from the page that is shown. Beyond the reader's own events it
 * cannot, because each page there decides which event comes next.
 * @param {number} step
 */
function hasKnownAddress(step) {
  const { way, own } = shownPage();
  const lastKnown = way ? own : Number(view()?.dataset.drawn);
  return firstStep() <= step && step <= lastKnown;
}

/** @param {number} step */
const canJoinPendingStep = (step) =>
  pendingRequest()?.kind === "step" && hasKnownAddress(newestPosition().step) && hasKnownAddress(step);

/** Returns where a move begins: at the step that the reader has asked for. A request of Play does not count. */
const startPosition = () => (pendingRequest()?.kind === "step" ? newestPosition() : shownPage());

/**
 * @param {number} step
 * @param {Request["history"]} history
 */
export function goToStep(step, history) {
  const { url, run } = shownPage();
  const position = runAtStep(startPosition(), step);
  navigate({ url: position.url, kind: url === run ? "step" : "page", history, position }); // a step closes the strips
}

/** @param {string} move */
function takeMove(move) {
  if (!hasSteps() || keepsVote(document.getElementById(`go-${move}`))) return;
  const { step, length } = startPosition();
  const target = Math.max(firstStep(), moveTargets[move](startPosition()));
  if (target !== step && target <= length) goToStep(target, "push");
  else if (move === "forward") takeContinuation();
}

/**
 * Returns the address that Next would ask for, if Next is a link. In a long run it is not, and there a page takes so
 * long to build that an early click could have to wait for it.
 */
export function nextStepAddress() {
  if (!hasSteps() || !document.getElementById("go-forward")?.hasAttribute("href")) return undefined;
  const shown = shownPage();
  const target = moveTargets.forward(shown);
  return target <= shown.length ? runAtStep(shown, target).url : view()?.dataset.wayOn;
}

/**
 * @param {string} move a key of moveTargets
 * @returns {Input}
 */
export const stepInput = (move) => ({
  act: () => takeMove(move),
  find: () => document.getElementById(`go-${move}`),
  joins: () => canJoinPendingStep(moveTargets[move](newestPosition())),
  overtakes: () => move === "back" && isPressWaitingForEngine() && startPosition().step >= shownPage().step,
  isNext: move === "forward",
  isGrouped: true,
});

addEventListener("input", ({ target }) => {
  if (!(target instanceof HTMLInputElement) || target.id !== "slider") return;
  const step = Number(target.value);
  enqueue({
    act: () => hasSteps() && !keepsVote() && goToStep(step, "push"),
    joins: () => canJoinPendingStep(step),
    isGrouped: true,
    continuesGesture: continuesDrag(),
    series: "slider",
  });
});
