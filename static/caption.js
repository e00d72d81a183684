// What the page says while a run plays: one caption at a key event, in the place of the headline.
// Between two of them only the stage and the timeline move.

const reading = { shortest: 1500, perCharacter: 46 }; // milliseconds; subtitles take about as long
const heldParts = ".verdict, .endings, #why-panel, #upcoming";
const controls = "a[href], button[value]";
const destination = ["href", "value", "data-step", "data-plays-from", "data-plays-to", "data-opening"];

/** @param {Element} control */
const nameOf = (control) => control.id || control.textContent;

/**
 * Reports whether a part of the page keeps its words while routine steps pass. If so, its links
 * are made to lead where those of the new step do.
 * @param {Node} part
 * @param {Element} now that part of the new step
 */
export function holdWords(part, now) {
  if (!(part instanceof Element && part.matches(heldParts))) return false;
  const successors = [...now.querySelectorAll(controls)];
  for (const control of part.querySelectorAll(controls)) {
    const index = successors.findIndex((other) => nameOf(other) === nameOf(control));
    if (index < 0) continue;
    const [successor] = successors.splice(index, 1);
    for (const name of destination) {
      const value = successor.getAttribute(name);
      if (value === null) control.removeAttribute(name);
      else control.setAttribute(name, value);
    }
  }
  return true;
}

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

/** @type {{caption: string, headline: HTMLElement} | null} What the teacher's caption has replaced. */
let replaced = null;

/**
 * Shows a student the caption of the step, if it has one, or else its own headline.
 * @param {boolean} narrates whether the teacher sees captions
 */
export function followCaption(narrates) {
  const headline = document.querySelector(".verdict h1"), caption = document.getElementById("play")?.dataset.caption;
  if (!headline || !caption) return;
  const isShown = headline.textContent === caption;
  if (narrates && !isShown) {
    replaced = { caption, headline: /** @type {HTMLElement} */ (headline.cloneNode(true)) };
    showCaption(caption);
  } else if (!narrates && isShown && replaced?.caption === caption) {
    headline.replaceWith(replaced.headline);
    replaced = null;
  }
}
