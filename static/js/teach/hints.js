// The hints that a player has taken. Only the address of a challenge has them, so the browser's Back would drop them,
// and the run would get a better score than it deserves. This puts them back into the address.
import { navigate, pendingRequest, shownPage } from "../navigation/navigation.js";
import { recall, remember, root } from "../base/page.js";
import { isSolved } from "./results.js";

const key = "viz.penalties";

/** @typedef {{hints: number, none: boolean}} Help none is the wrong answer "Nobody can" */

/**
 * @param {Help | number} stored release 0.22 has stored only the penalty: two for each hint, and for a wrong answer
 * @returns {Help}
 */
const readHelp = (stored) =>
  typeof stored === "number" ? { hints: Math.min(3, stored / 2), none: stored > 6 } : stored;

/** Keeps the help that the page shows, or restores what it lacks. A solved run stays as its link has it. */
export function keepHints() {
  const page = /** @type {HTMLElement | null} */ (document.querySelector("[data-challenge]"));
  const { challenge, hints, none, isAtStart } = page?.dataset ?? {};
  if (!challenge || document.querySelector("[data-result]")) return;
  if ("presents" in root.dataset) return; // a class must not see the hints of its teacher's rehearsal
  const all = recall(key) ?? {};
  const isReplay = isAtStart !== undefined && isSolved(challenge);
  const earlier = readHelp(isReplay ? 0 : (all[challenge] ?? 0));
  const shown = { hints: Number(hints), none: none !== undefined };
  const help = { hints: Math.max(shown.hints, earlier.hints), none: shown.none || earlier.none };
  remember(key, { ...all, [challenge]: help });
  if (pendingRequest() || (help.hints === shown.hints && help.none === shown.none)) return;
  const [path, query] = shownPage().url.split("?");
  const parts = new URLSearchParams(query);
  parts.set("h", `${help.hints || ""}${help.none ? "n" : ""}`);
  navigate({ url: `${path}?${parts}`, kind: "page", history: "replace" });
}
