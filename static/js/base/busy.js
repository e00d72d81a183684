// Tracks the work that is still going to redraw the page. The document's attribute data-busy lists it, so that a
// program that drives the browser can wait until the page is idle.

/** @type {Set<string>} */
const reasons = new Set();
let openRequests = 0;

/**
 * @param {string} reason one word
 * @param {boolean} isBusy
 */
export function setBusy(reason, isBusy) {
  if (reasons.has(reason) === isBusy) return;
  if (isBusy) reasons.add(reason);
  else reasons.delete(reason);
  if (reasons.size) document.documentElement.dataset.busy = [...reasons].join(" ");
  else delete document.documentElement.dataset.busy;
}

/**
 * Keeps the page busy until a request has ended.
 * @template T
 * @param {Promise<T>} request
 */
export function whileBusy(request) {
  openRequests++;
  setBusy("request", true);
  return request.finally(() => {
    openRequests--;
    setBusy("request", openRequests > 0);
  });
}
