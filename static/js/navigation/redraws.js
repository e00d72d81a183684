// Asking for the step that is shown once more: for a part that it has left out, or while it waits for an answer.
import { redraw, shownPage, showUnrequestedPage } from "./navigation.js";
import { view } from "../base/page.js";
import { showsStalePart } from "./parts.js";

let redrawTimer = 0;

function fillOpenParts() {
  if (showsStalePart()) redraw();
}

/** Asks again if the page needs that, now or after the delay that it names. Call it for each page. */
export function redrawIfNeeded() {
  clearTimeout(redrawTimer);
  const { again, asksAt } = view()?.dataset ?? {};
  if (again) redrawTimer = setTimeout(() => redraw(asksAt), Number(again));
  fillOpenParts();
}

/** Paper shows all tabs. */
function fillForPrinting() {
  if (!document.querySelector(".tab>[data-stale]")) return;
  const { url } = shownPage();
  const request = new XMLHttpRequest();
  request.open("GET", url, false); // printing does not wait for a promise
  request.setRequestHeader("X-Fragment", "1");
  try {
    request.send();
    if (request.getResponseHeader("X-Fragment")) showUnrequestedPage(url, request.responseText, true);
  } catch {
    // The stale tabs stay blank on paper.
  }
}

addEventListener("toggle", fillOpenParts, true);
if (!("popover" in HTMLElement.prototype)) addEventListener("click", () => setTimeout(fillOpenParts)); // older.js sends no toggle
addEventListener("beforeprint", fillForPrinting);
