// A node's second line of buttons is hidden while all of them are idle. That would flicker during Play and under
// quick steps, so a visible line stays visible until Play stops or the reader slows down.
import { root } from "../base/page.js";

const restTime = 1500; // milliseconds without a step, after which the reader is no longer in a hurry
let lastStepTime = Number.NEGATIVE_INFINITY;

/**
 * Notes which lines are in sight. Call the result once the next page is drawn.
 * @returns {(isNewStep: boolean) => void}
 */
export function holdVisibleLines() {
  const visibleSlots = document.querySelectorAll(".event-slot[id].lower:is(:not(.quiet), [data-held])");
  const shown = [...visibleSlots].map((slot) => slot.id);
  return (isNewStep) => {
    const isHurried = root.hasAttribute("data-plays") || performance.now() - lastStepTime < restTime;
    if (isNewStep) lastStepTime = performance.now();
    for (const slot of document.querySelectorAll(".event-slot.quiet")) {
      slot.toggleAttribute("data-held", (isHurried || !isNewStep) && shown.includes(slot.id));
    }
  };
}

// When Play stops, the idle lines are hidden again.
new MutationObserver(() => {
  if (root.hasAttribute("data-plays")) return;
  for (const slot of document.querySelectorAll("[data-held]")) slot.removeAttribute("data-held");
}).observe(root, { attributeFilter: ["data-plays"] });
