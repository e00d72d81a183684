// The address of a chapter has the reader's answer, or the marks and the tried cells of an experiment. A link from
// another chapter has none of them, so this tab remembers where its reader has left each. Each class has its own memory.
import { gridKey, pathOf, queryOf } from "./bookmark.js";
import { navigate, shownPage } from "../navigation/navigation.js";
import { inRoom, recall, remember, view } from "../base/page.js";

const grid = () => document.getElementById("experiment");

/** Remembers how far the reader is in the chapter that the page shows. Call it for each page. */
export function rememberProgress() {
  const { resume } = view()?.dataset ?? {};
  const isUntouched = resume === (startAddress() || pathOf(resume ?? ""));
  if (resume) remember(gridKey(resume), isUntouched ? null : resume, "sessionStorage");
}

/**
 * Returns the address at which the reader has left the chapter that a link leads to, or "".
 * @param {string} url
 * @returns {string}
 */
export function resumedAddress(url) {
  if (pathOf(url) === pathOf(shownPage().url)) return "";
  return recall(gridKey(url), "sessionStorage") ?? "";
}

/**
 * Returns what to show for an entry of the browser's history. In an experiment, the entry gets the reader's newest
 * marks. A cell that the reader left while it played shows its result.
 * @param {string} url the address of the entry
 */
export function revisitedAddress(url) {
  const newest = resumedAddress(url) || (view()?.dataset.resume ?? "");
  if (pathOf(newest) !== pathOf(url)) return url;
  const query = queryOf(url);
  const marks = queryOf(newest).get("marks");
  const cell = query.get("answer");
  const wasUnpredicted = cell && !query.has("k") && !query.has("marks");
  // A mark made after the cell was tried is no prediction.
  if (marks && wasUnpredicted) query.set("seen", `${query.get("seen") ?? ""}.${cell}`);
  if (marks) query.set("marks", marks);
  if (cell) query.delete("k");
  return marks || cell ? `${pathOf(url)}?${query}` : url;
}

/** Returns the address of the experiment that the page shows with an empty grid, or "". */
export const startAddress = () => grid()?.dataset.start ?? "";

/** Moves the results that a tab of release 0.13 has kept into the address. It kept each under the ID of its cell. */
export function adoptStoredResults() {
  const { resume } = view()?.dataset ?? {};
  const key = `viz.tried.${grid()?.dataset.name}`;
  const results = resume && !inRoom ? recall(key, "sessionStorage") : null;
  if (!results) return;
  remember(key, null, "sessionStorage");
  const cells = Object.keys(results)
    .map((id) => id.replace("try-", ""))
    .join(".");
  const separator = resume?.includes("?") ? "&" : "?";
  navigate({ url: `${resume}${separator}seen=${cells}`, kind: "page", history: "replace" });
}

// Whoever starts a walkthrough again gets open questions and empty grids.
addEventListener("click", ({ target }) => {
  if (!(target instanceof Element && target.matches("#walk-again"))) return;
  for (const chapter of document.querySelectorAll("#chapters a")) {
    remember(gridKey(chapter.getAttribute("href") ?? ""), null, "sessionStorage");
  }
});

// A mark is a link, but it looks like a checkbox.
document.addEventListener("keydown", (event) => {
  const { key, target, repeat } = event;
  if (key !== " " || !(target instanceof HTMLElement && target.matches(".predict[href]:focus-visible"))) return;
  event.preventDefault();
  if (!repeat) target.click();
});
