// Keeps the steps that the reader has seen, and the one that ahead.js has fetched, so that a click need not wait for
// the server. A kept step is what the server would answer, so it changes nothing but the time.
//
// - A step is not kept if it lacks the result of a search, has a question, or quotes Check while a search runs there.
// - The server is asked anyway if the kept step is 30 seconds old, if it lacks a tab or a menu that is now open, or
//   while a key is held down.
// - All steps are forgotten when the socket reconnects, the browser's tab returns to view, or another build answers.
// - No step is fetched ahead in a run of more than 200 events, or in an opened file that takes 16 MiB of memory or
//   more, since a click could have to wait for it. Nor is a step with a notice about its address, such as that steps
//   were inserted.
// - Nothing is kept in a class, on a static site or in a walkthrough.
import { isServerUnreachable } from "./lost.js";
import { inRoom, root } from "../base/page.js";
import { isAnyPartOpen } from "./parts.js";

/** @import { Answer } from "./prerendered.js" */

const maxKept = 32;
const maxAge = 30000; // milliseconds; meanwhile another visitor's search may have added to a page
/** The address of a step of a run or a challenge. A chapter, a vote and a form have other paths. */
export const keptAddressPattern = /\/s\/[^/?]+(\/challenge\/[\w-]+)?(\?|$)/;

/** By address, the oldest first. @type {Map<string, {answer: Answer, closed: string[], time: number}>} */
const steps = new Map();

/** A class has one step for all. The engine of a static site has one thread, so a click would wait for it. */
export const keepsSteps = !inRoom && !root.dataset.site;

/**
 * Reports whether the server would send the same page again. It would not if it still searches for a part of it.
 * @param {Element} view
 */
export const isFinal = (view) => view.matches("[data-step]:not([data-pending], [data-provisional], [data-again])");

export function forgetSteps() {
  steps.clear();
}

/**
 * Keeps an answer if it is final.
 * @param {Answer} answer
 * @param {Element} view its parsed HTML
 * @param {string[]} closed the parts that it has left out
 * @param {string} [alias] another address that always leads to it
 */
export function keepStep(answer, view, closed, alias = answer.url) {
  const isOfOtherBuild = (answer.build ?? "") !== (root.dataset.build ?? "");
  if (isOfOtherBuild || view.hasAttribute("data-provisional")) return forgetSteps();
  if (!keepsSteps || !isFinal(view) || !keptAddressPattern.test(answer.url)) return;
  for (const url of [alias, answer.url]) {
    steps.delete(url);
    steps.set(url, { answer, closed, time: Date.now() }); // performance.now stops while the machine sleeps
  }
  for (const url of [...steps.keys()].slice(0, -maxKept)) steps.delete(url);
}

/**
 * Returns the kept answer for an address, unless it is too old or lacks a part that is open.
 * @param {string} url
 */
export function keptStep(url) {
  const step = steps.get(url);
  if (!step || isServerUnreachable()) return undefined;
  const isUsable = Date.now() - step.time < maxAge && !isAnyPartOpen(step.closed);
  return isUsable ? step.answer : undefined;
}
