// What the page still waits for, and will be redrawn by. The attribute data-busy of the document
// names it, so a program that drives the browser can wait until the page is idle.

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
  setBusy("request", ++openRequests > 0);
  return request.finally(() => setBusy("request", --openRequests > 0));
}
