// Requests the current step again: when the reader opens a part that it has left out, or when the server asks for that.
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

/** Fills the stale tabs, since a printed page shows all of them. */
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
// older.js sends no toggle.
if (!("popover" in HTMLElement.prototype)) addEventListener("click", () => setTimeout(fillOpenParts));
addEventListener("beforeprint", fillForPrinting);
