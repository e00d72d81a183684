// Closed tabs and menus. A step leaves their content out, so the page keeps what it had, marks it
// as stale, and asks again when the reader opens one.

/** @param {Element} part */
const isOpen = (part) => part.parentElement?.matches("details[open],:is(:popover-open,.popped)") ?? false;

/** Returns the IDs of the parts that a step need not send. */
export const closedParts = () => [...document.querySelectorAll("[data-part]")].filter((part) => !isOpen(part)).map((part) => part.id);

/** Reports whether an open part still has the content of another step. */
export const showsStale = () => [...document.querySelectorAll("[data-stale]")].some(isOpen);

/**
 * Reports whether the new page has left an element out. The old one is then marked, and stays.
 * @param {Node} old
 * @param {Node} now
 */
export function keepsStale(old, now) {
  if (!(old instanceof Element && now instanceof Element && now.hasAttribute("data-stale") && old.id === now.id)) return false;
  old.toggleAttribute("data-stale", true);
  return true;
}

/**
 * Listens for parts that open, and for printing, which shows them all.
 * @param {() => void} opened is called when a tab or a menu may have opened
 * @param {() => string} address returns that of the step that is shown
 * @param {(html: string) => void} show takes the whole step
 */
export function watchParts(opened, address, show) {
  addEventListener("toggle", opened, true);
  if (!("popover" in HTMLElement.prototype)) addEventListener("click", () => setTimeout(opened)); // older.js sends no toggle
  addEventListener("beforeprint", () => {
    if (!document.querySelector(".tab>[data-stale]")) return;
    const request = new XMLHttpRequest();
    request.open("GET", address(), false); // printing does not wait for a promise
    request.setRequestHeader("X-Fragment", "1");
    try {
      request.send();
      if (request.getResponseHeader("X-Fragment")) show(request.responseText);
    } catch {
      // The stale tabs stay blank on paper.
    }
  });
}
