// Where a reader's answer to each chapter is kept: as the address at which they have left it. The reader's own answers
// belong to the browser. Each class has separate ones, which last as long as the tab.
import { inRoom, recall, remember } from "../base/page.js";

const store = inRoom ? "sessionStorage" : "localStorage";

/** @param {string} url */
const keyOf = (url) => `viz.experiment.${inRoom ? location.pathname : ""}${url.split("?")[0]}`;

/**
 * Returns the address with the answer or the grid of a chapter, or "". Up to release 0.23, only the tab kept it.
 * @param {string} url any address of the chapter
 * @returns {string}
 */
export const keptAnswer = (url) => recall(keyOf(url), store) ?? recall(keyOf(url), "sessionStorage") ?? "";

/** @param {string} url the address with the answer or the grid */
export const keepAnswer = (url) => remember(keyOf(url), url, store);

/**
 * Forgets the answer to a chapter. The empty text also hides one that some tab still has from an older release.
 * @param {string} url any address of the chapter
 */
export const forgetAnswer = (url) => remember(keyOf(url), "", store);
