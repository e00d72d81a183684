// The keys of a presentation remote. A speaker who sees no reaction presses again, and that press must not
// end a vote, or turn away from its result.
import { shownPage } from "../navigation/navigation.js";

/** @import { Input } from "../navigation/navigation.js" */

/** Reports whether the page has an open question or an open vote. */
export const hasOpenQuestion = () =>
  document.querySelector("#ask, #orders, #marking") !== null || /\/vote(\?|$)/.test(shownPage().url);

/**
 * Returns an input that does nothing if it has had to wait at a vote, or for one.
 * @param {Input} input
 * @returns {Input}
 */
export function remoteInput(input) {
  const wasAsking = hasOpenQuestion();
  const isPastVote = () => wasAsking || hasOpenQuestion();
  return { ...input, act: (hasWaited) => (hasWaited && isPastVote()) || input.act(hasWaited) };
}
