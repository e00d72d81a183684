// Lets the reader move the slider by pressing or dragging anywhere on the timeline.
import { stepAtPosition } from "./timeline.js";

let isScrubbing = false;
let moves = 0; // of the slider, since the pointer was pressed

/** Reports whether the slider's input belongs to a drag that has moved the slider before. */
export const continuesDrag = () => isScrubbing && moves > 1;

/**
 * Moves the slider to the step under the pointer. In a history, that is the step whose value is there.
 * @param {PointerEvent} event
 */
function moveSliderToPointer(event) {
  const slider = document.getElementById("slider");
  const box = slider?.parentElement?.getBoundingClientRect();
  if (!(slider instanceof HTMLInputElement) || !box || !slider.offsetWidth) return;
  const was = slider.value;
  const round = slider.closest(".has-history") ? Math.floor : Math.round;
  const position = (event.clientX - box.left) / box.width;
  slider.value = `${round(stepAtPosition(position))}`;
  // While inputs wait, the slider lags behind them, so a press on its own step is a move too.
  const mayReturn = event.type !== "pointermove" && document.documentElement.matches("[data-busy~=step]");
  if (slider.value !== was || mayReturn) slider.dispatchEvent(new Event("input", { bubbles: true }));
}

/** @param {EventTarget | null} target */
function isOnTimeline(target) {
  if (!(target instanceof Element) || target.closest("a,button")) return false;
  return !!target.closest(".lines")?.querySelector("#slider");
}

addEventListener("input", () => moves++, true);
addEventListener("pointerdown", (event) => {
  moves = 0;
  isScrubbing = !event.button && isOnTimeline(event.target);
  if (isScrubbing && event.pointerType === "mouse") moveSliderToPointer(event); // a finger may be about to scroll
});
addEventListener("pointermove", (event) => isScrubbing && event.buttons && moveSliderToPointer(event));
addEventListener("pointerup", (event) => {
  if (isScrubbing && event.pointerType !== "mouse") moveSliderToPointer(event);
  isScrubbing = false;
});
