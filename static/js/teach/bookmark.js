// Where this browser has left each walkthrough: the chapter, and its answer or grid. Walkthrough in the top
// bar and Continue in the list of walkthroughs lead there. A class keeps separate bookmarks in this tab's
// session storage, and neither reads nor writes the reader's own.
import { keptAnswer } from "./answers.js";
import { inRoom, recall, remember, root, view } from "../base/page.js";

/** @param {string} url */
export const pathOf = (url) => url.split("?")[0];

/** @param {string} url */
export const queryOf = (url) => new URLSearchParams(url.split("?")[1]);

const bookmarkStore = inRoom ? "sessionStorage" : "localStorage";

/** @param {string} first the address of a walkthrough's first chapter */
const bookmarkKey = (first) => `viz.lesson.${inRoom ? location.pathname : ""}${pathOf(first)}`;

// The link of the chapter that this tab is at in a lecture. Its report's Walkthrough leads there, and not out of the lecture.
const lectureKey = `viz.lecture.${inRoom ? location.pathname : ""}`;

/**
 * Returns where this tab has left a lecture, if that is in the report of a walkthrough.
 * @param {string} walkthrough the address of one of its chapters
 * @returns {string | undefined}
 */
function findLecture(walkthrough) {
  const link = recall(lectureKey, "sessionStorage");
  const [report, chapter] = walkthrough.split("/walk/");
  return chapter && link?.startsWith(`${report}/walk/`) ? link : undefined;
}

/**
 * Returns the bookmark of a walkthrough. One stored by release 0.14 or earlier has no grid, and gets the kept one.
 * @param {string} first the address of its first chapter
 * @returns {{link: string, number: number} | null}
 */
export function findBookmark(first) {
  const { link, number } = recall(bookmarkKey(first), bookmarkStore) ?? {};
  if (typeof link !== "string") return null;
  if (link.includes("?")) return { link, number };
  return { link: keptAnswer(link) || link, number };
}

/**
 * Moves the bookmark to the chapter shown, if any, and makes the top bar lead to it. Call it for each page.
 * @param {boolean} moves false leaves the bookmark where it is; in a class, only room.js knows whether to move it
 */
export function updateBookmark(moves = !inRoom) {
  if (root.dataset.waiting === "page") return; // a static site's placeholder has an empty grid
  const { lesson, chapterLink, chapterNumber, inLecture, resume } = view()?.dataset ?? {};
  const link = resume ?? chapterLink;
  if (lesson && moves) {
    remember(bookmarkKey(lesson), { link, number: Number(chapterNumber) }, bookmarkStore);
    remember(lectureKey, inLecture === undefined ? null : link, "sessionStorage");
  }
  for (const lecture of document.querySelectorAll("#course a[data-lecture]")) leadToBookmark(lecture);
  if (queryOf(location.search).has("t")) return; // the address names the chapter to return to
  for (const section of document.querySelectorAll(".sections > a, a.section")) leadToBookmark(section);
}

/**
 * Points a link to a walkthrough or a lecture at its bookmark. The link keeps its query, which leads back to a run.
 * @param {Element} section
 */
export function leadToBookmark(section) {
  const plain = section.getAttribute("data-plain-link") ?? section.getAttribute("href") ?? "";
  const isToLecture = section.hasAttribute("data-lecture"); // this tab may be in another lecture on the same report
  const link = (isToLecture ? undefined : findLecture(plain)) ?? findBookmark(plain)?.link;
  if (!link) return;
  const query = [link, plain].flatMap((url) => url.split("?").slice(1)).join("&");
  section.setAttribute("data-plain-link", plain);
  section.setAttribute("href", query ? `${pathOf(link)}?${query}` : link);
}

// The browser's Back may restore a page without running its scripts again.
addEventListener("pageshow", ({ persisted }) => persisted && updateBookmark());
