// Lets a class go from one report to another without loading a page, which would take the teacher out of the class.
import { navigate } from "../navigation/navigation.js";
import { recall, remember } from "../base/page.js";

/** @param {string} url */
const reportOf = (url) => url.match(/\/s\/([^/?]+)/)?.[1];

/** @param {string} url */
const replacePage = (url) => navigate({ url, kind: "page", history: "replace" });

const loadedReport = reportOf(document.documentElement.dataset.at ?? location.pathname);

/**
 * Reports whether the browser must load an address as a new document. The menus around a step page belong to the report
 * that was loaded. Chapters and challenges of other reports work without them, but an opened file needs its own sheets.
 * @param {string} url
 */
export const needsLoading = (url) =>
  reportOf(url) !== loadedReport && !/\/s\/(?!file-)[^/?]+\/(walk|challenge)\//.test(url);

/**
 * Keeps links from taking a page out of its class. Those to lessons and challenges take the class
 * along, and the others open beside it. It must listen after the page's own listeners.
 */
export function stayInClass() {
  addEventListener("click", (e) => {
    const link = e.target instanceof Element ? e.target.closest("a[href]:not([href^='#'],[target],[download])") : null;
    const hasModifier = e.metaKey || e.ctrlKey || e.shiftKey || e.altKey;
    if (!link || e.defaultPrevented || e.button || hasModifier) return;
    const url = link.getAttribute("href") ?? "";
    const menu = document.getElementById("course");
    // A link to a report's list of challenges leads a class to the first of them.
    const [path] = url.split("?");
    const first =
      path.endsWith("/challenge") && menu?.querySelector(`a[href^="${CSS.escape(path)}/"]`)?.getAttribute("href");
    if (!menu || !(first || menu.contains(link))) return link.setAttribute("target", "_blank");
    e.preventDefault();
    if (!first) replacePage(url);
    else if (document.documentElement.dataset.at?.startsWith(`${path}/`)) menu.showPopover();
    else replacePage(first);
  });
}

const chapterKey = `viz.chapter.${location.pathname}`;
let lastChapter = recall(chapterKey, "sessionStorage");

/**
 * Gives the teacher a way from a challenge back to the chapter before it. The challenge's own page has
 * none, since the lesson gives its solution away.
 * @param {string} url the address that is shown
 */
export function offerLesson(url) {
  if (url.includes("/walk/")) lastChapter = url;
  remember(chapterKey, lastChapter, "sessionStorage");
  const button = document.getElementById("to-lesson");
  if (!button) return;
  button.hidden = !lastChapter || !url.includes("/challenge/");
  button.onclick = () => replacePage(lastChapter);
}

/**
 * Returns a name for the lecture, the primer or the walkthrough to which an address belongs.
 * @param {string} url
 */
function lessonOf(url) {
  const lecture = url.match(/\/walk\/([\w-]+)\//) ?? url.match(/[?&]t=([\w-]+)\./);
  const isPrimer = /(\/walk\/|[?&]t=)primer-/.test(url);
  return lecture?.[1] ?? `${reportOf(url)} ${isPrimer}`;
}

/**
 * Marks the lesson of an address in the teacher's menu, and unfolds its challenges.
 * @param {string} url
 */
export function markLesson(url) {
  for (const link of document.querySelectorAll("#course li > a")) {
    const href = link.getAttribute("href") ?? "";
    const isCurrent = lessonOf(href) === lessonOf(url);
    link.setAttribute("aria-current", `${isCurrent}`);
    link.nextElementSibling?.toggleAttribute("open", isCurrent);
  }
}
