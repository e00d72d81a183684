// The keys of a presentation remote. A speaker who sees no reaction presses again, and that press must not
// end a vote, or turn away from its result.
import { shownPage } from "../navigation/navigation.js";

/** @import { Input } from "../navigation/navigation.js" */

/** Reports whether the page has an open question or an open vote. */
export const hasOpenQuestion = () =>
  document.querySelector("#ask, #orders, #marking") !== null || /\/vote(\?|$)/.test(shownPage().url);

/**
 * Wraps an input so that it is dropped if it had to wait, and a question was open when it was made or is open now.
 * @param {Input} input
 * @returns {Input}
 */
export function remoteInput(input) {
  const wasAsking = hasOpenQuestion();
  /** @param {boolean} hasWaited */
  function act(hasWaited) {
    if (hasWaited && (wasAsking || hasOpenQuestion())) return;
    input.act(hasWaited);
  }
  return { ...input, act };
}
