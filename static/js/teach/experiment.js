// The address of a chapter has the reader's answer, or the marks and the tried cells of an experiment. A link from
// another chapter has none of them, so this leads to where the reader has left each chapter.
import { forgetAnswer, keepAnswer, keptAnswer } from "./answers.js";
import { pathOf, queryOf } from "./bookmark.js";
import { createElement } from "./elements.js";
import { navigate, shownPage } from "../navigation/navigation.js";
import { inRoom, recall, remember, view } from "../base/page.js";
import { isPlaceholder } from "../navigation/prerendered.js";

const grid = () => document.getElementById("experiment");

/** The address with the answer that the page shows, or "". */
let shownAnswer = "";
let isFirstPage = true;

/**
 * Remembers how far the reader is in the chapter that the page shows. Call it for each page. Outside a class, an answer is
 * forgotten only if the reader takes it back, and not because Back or another tab shows the open question.
 */
export function rememberProgress() {
  if (isPlaceholder()) return;
  const { resume = "" } = view()?.dataset ?? {};
  const before = shownAnswer;
  const isUntouched = resume === (startAddress() || pathOf(resume));
  shownAnswer = isUntouched ? "" : resume;
  const yieldsToKept = isFirstPage && !inRoom && keptAnswer(resume) !== ""; // a link may have somebody else's answer
  isFirstPage = false;
  if (shownAnswer && shownAnswer !== before && !yieldsToKept) keepAnswer(shownAnswer);
  if (resume && isUntouched && (inRoom || pathOf(before) === pathOf(resume))) forgetAnswer(resume);
  offerStartAgain();
}

/** Has a new tab show the kept answer to the chapter that it has opened. Once a tab has shown the chapter, its address rules. */
export function restoreAnswer() {
  const { url } = shownPage();
  const shownKey = `viz.opened.${pathOf(url)}`;
  if (inRoom || isPlaceholder() || !view()?.dataset.resume || recall(shownKey, "sessionStorage")) return;
  remember(shownKey, true, "sessionStorage");
  if (url === pathOf(url) && keptAnswer(url)) navigate({ url: keptAnswer(url), kind: "page", history: "replace" });
}

/**
 * Returns the address at which the reader has left the chapter that a link leads to, or "".
 * @param {string} url
 * @returns {string}
 */
export function resumedAddress(url) {
  if (pathOf(url) === pathOf(shownPage().url)) return "";
  return keptAnswer(url);
}

/**
 * Returns what to show for an entry of the browser's history. In an experiment, the entry gets the reader's newest
 * marks. A cell that the reader left while it played shows its result.
 * @param {string} url the address of the entry
 */
export function revisitedAddress(url) {
  shownAnswer = ""; // going back through the history takes no answer back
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

/** Returns the addresses of all chapters of the walkthrough or the lecture. */
const chapterLinks = () =>
  [...document.querySelectorAll("#chapters .chapters a")].map((link) => link.getAttribute("href") ?? "");

/** Adds Start again to the list of chapters, if it would clear something. A lecturer needs it after a rehearsal. */
function offerStartAgain() {
  document.getElementById("clear-answers")?.remove();
  if (inRoom || !chapterLinks().some(keptAnswer)) return;
  const attributes = { id: "clear-answers", class: "btn", href: chapterLinks()[0] };
  document.getElementById("chapters")?.append(createElement("a", attributes, "Start again, without my answers"));
}

// Whoever starts a walkthrough again gets open questions and empty grids.
addEventListener("click", ({ target }) => {
  if (!(target instanceof Element && target.matches("#walk-again, #clear-answers"))) return;
  for (const link of chapterLinks()) forgetAnswer(link);
});

// A mark is a link, but it looks like a checkbox.
document.addEventListener("keydown", (event) => {
  const { key, target, repeat } = event;
  if (key !== " " || !(target instanceof HTMLElement && target.matches(".predict[href]:focus-visible"))) return;
  event.preventDefault();
  if (!repeat) target.click();
});
