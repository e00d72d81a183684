// The page of an opened file: the filter applies while it is typed, and a value that the reader has
// unfolded stays open.
import { setBusy } from "../base/busy.js";

const typingPause = 200; // milliseconds

/** @type {WeakSet<Element>} */
const unfoldedBranches = new WeakSet();
let typingTimer = 0;

/**
 * Reports whether a details element keeps its attribute "open" when a new page is morphed in. All do, except for the
 * branches of a value, which the server opens along the path to a change. A branch that the reader has opened stays
 * open.
 * @param {Element} details
 * @param {string} change what the morph is about to do to the attribute: "update" or "remove"
 */
export const keepsOpen = (details, change) =>
  !details.matches(".branch") || (change === "remove" && unfoldedBranches.has(details));

/** Brings the filter box in line with the page. */
export function syncFilterBox() {
  const input = document.getElementById("filter");
  if (input instanceof HTMLInputElement && input !== document.activeElement && !typingTimer) {
    input.value = input.form?.dataset.filter ?? "";
  }
}

addEventListener("click", ({ target }) => {
  const branch = target instanceof Element ? target.closest(".branch>summary")?.parentElement : null;
  if (!(branch instanceof HTMLDetailsElement)) return;
  if (branch.open) unfoldedBranches.delete(branch);
  else unfoldedBranches.add(branch);
});

addEventListener("input", ({ target }) => {
  if (!(target instanceof HTMLInputElement) || target.id !== "filter") return;
  clearTimeout(typingTimer);
  setBusy("filter", true);
  typingTimer = setTimeout(() => {
    typingTimer = 0;
    setBusy("filter", false);
    target.form?.requestSubmit(target.form.querySelector("button"));
  }, typingPause);
});
