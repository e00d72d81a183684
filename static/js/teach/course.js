// Going on from one report to another without loading a page, which keeps a class together.
import { navigate } from "../navigation/navigation.js";
import { recall, remember } from "../base/page.js";

/** @param {string} url */
const reportOf = (url) => url.match(/\/s\/([^/?]+)/)?.[1];

/** @param {string} url */
const replacePage = (url) => navigate({ url, kind: "page", history: "replace" });

const loadedReport = reportOf(document.documentElement.dataset.at ?? location.pathname);

/**
 * Reports whether an address needs a document of its own: the menus around a step page are those of
 * the report that was loaded. Chapters and challenges use none of them, but a file has style
 * sheets of its own.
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
    if (!link || e.defaultPrevented || e.button || e.metaKey || e.ctrlKey || e.shiftKey || e.altKey) return;
    const url = link.getAttribute("href") ?? "";
    const menu = document.getElementById("course");
    const first =
      url.endsWith("/challenge") && menu?.querySelector(`a[href^="${CSS.escape(url)}/"]`)?.getAttribute("href");
    if (!menu || !(first || menu.contains(link))) return link.setAttribute("target", "_blank");
    e.preventDefault();
    if (!first) replacePage(url);
    else if (document.documentElement.dataset.at?.startsWith(`${url}/`)) menu.showPopover();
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
 * Marks the lesson of an address in the teacher's menu, and unfolds its challenges.
 * @param {string} url
 */
export function markLesson(url) {
  /** @param {string} at */
  const isPrimer = (at) => /(\/walk\/|[?&]t=)primer-/.test(at);
  for (const link of document.querySelectorAll("#course li > a")) {
    const href = link.getAttribute("href") ?? "";
    const isCurrent = reportOf(href) === reportOf(url) && isPrimer(href) === isPrimer(url);
    link.setAttribute("aria-current", `${isCurrent}`);
    link.nextElementSibling?.toggleAttribute("open", isCurrent);
  }
}
