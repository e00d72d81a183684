// Offers each walkthrough of the list, or the lecture of a handout, at the chapter where this browser has left it.
import { findBookmark, leadToBookmark } from "./teach/bookmark.js";

// The browser's Back may restore the page without running its scripts again.
addEventListener("pageshow", () => {
  for (const lecture of document.querySelectorAll("a[data-lecture]")) leadToBookmark(lecture);
  for (const old of document.querySelectorAll(".resume")) old.remove();
  for (const lesson of document.querySelectorAll("#lessons .item")) {
    const left = findBookmark(lesson.getAttribute("href") ?? "");
    if (!(left && left.number > 1)) continue;
    const link = document.createElement("a");
    link.className = "btn resume";
    link.href = left.link;
    link.textContent = `Continue at chapter ${left.number}`;
    lesson.after(link);
  }
});
