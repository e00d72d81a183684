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

/**
 * Requests an address and blocks until the answer has come, because printing does not wait for a promise.
 * @param {string} url
 * @param {string} header
 * @param {string} value
 */
function requestAtOnce(url, header, value) {
  const request = new XMLHttpRequest();
  request.open("GET", url, false);
  request.setRequestHeader(header, value);
  request.send();
  return request;
}

/** Fills the stale tabs, since a printed page shows all of them. If one needs a search, it waits for the result. */
function fillForPrinting() {
  if (!document.querySelector(".tab>[data-stale]")) return;
  const { url, run } = shownPage();
  try {
    let answer = requestAtOnce(url, "X-Fragment", "1");
    if (answer.responseText.includes(" data-pending")) {
      const [path, query = ""] = run.split("?");
      requestAtOnce(`${path}/ending?${query}`, "Prefer", "return=minimal");
      answer = requestAtOnce(url, "X-Fragment", "1");
    }
    if (answer.getResponseHeader("X-Fragment")) showUnrequestedPage(url, answer.responseText, true);
  } catch {
    // The stale tabs stay blank on paper.
  }
}

addEventListener("toggle", fillOpenParts, true);
// older.js sends no toggle.
if (!("popover" in HTMLElement.prototype)) addEventListener("click", () => setTimeout(fillOpenParts));
addEventListener("beforeprint", fillForPrinting);
