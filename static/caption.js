// What the page says while a run plays: one caption at a key event, in the place of the headline.
// Between two of them only the stage and the timeline move.

const root = document.documentElement;
const reading = { shortest: 1500, perCharacter: 46 }; // milliseconds; subtitles take about as long
const heldParts = ".verdict, .endings, #why-panel, #upcoming";

/** Reports whether the step that is shown, or about to be, passes without a word. */
export const isPassing = () => "passing" in root.dataset;

/** @param {boolean} passes */
export const setPassing = (passes) => root.toggleAttribute("data-passing", passes);

/**
 * Reports whether a part of the page keeps what it said at the last key event.
 * @param {Node} part
 */
export const isHeld = (part) => isPassing() && part instanceof Element && part.matches(heldParts);

/**
 * Returns for how many milliseconds a caption is shown, at the normal speed.
 * @param {string} caption
 */
export const readingTime = (caption) => Math.max(reading.shortest, caption.length * reading.perCharacter);

/**
 * Shows a caption until the next step is morphed in.
 * @param {string} caption
 */
export function showCaption(caption) {
  const headline = document.querySelector(".verdict h1");
  if (!headline) return;
  headline.textContent = caption;
  headline.className = caption.length > 80 ? "long" : "";
}
