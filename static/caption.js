// How long the words of a page stay while a run plays. They change at key events.
// Between two of those only the stage and the timeline move. The saved page has this file too.

const reading = { shortest: 1500, perCharacter: 46, perCharacterOfPremise: 30 }; // milliseconds; subtitles take about as long
const heldParts = ".verdict, .endings, #why-panel, #upcoming";
const controls = "a[href], button[value]";
const destination = ["href", "value", "data-step", "data-plays-from", "data-plays-to", "data-opening"];

/** @param {Element} control */
const controlName = (control) => control.id || control.textContent;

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
    const index = successors.findIndex((other) => controlName(other) === controlName(control));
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

/** Returns for how many milliseconds Play shows the headline of a key event, at the normal speed. */
export const headlineTime = () => Math.max(reading.shortest, lengthOf(".verdict h1") * reading.perCharacter);

/** Returns for how many milliseconds a run waits at its start, so that its premise can be read. */
export const premiseTime = () => lengthOf(".prologue") * reading.perCharacterOfPremise;

/** @param {string} selector */
const lengthOf = (selector) => document.querySelector(selector)?.textContent?.length ?? 0;

/**
 * Says below the headline why Play has gone back, until the next key event is morphed in.
 * @param {string} text
 */
export function showOpening(text) {
  document.querySelector(".verdict .lead")?.setAttribute("data-opening", text);
}
