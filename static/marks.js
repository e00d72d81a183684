// The vote of a class on an experiment: which of its cells fail? A vote has one bit for each cell.
import { view } from "./page.js";

/** Returns the marks of the cells, or none if the page has no experiment on which a class votes at once. */
export const markable = () => [...(view()?.querySelectorAll("[data-votes-marks] .predict") ?? [])];

/** Reports whether the class can still mark cells: the teacher has tried none. */
export const isMarking = () => markable().length > 0 && !!document.getElementById("marking");

const nameOf = (/** @type {Element} */ mark) => mark.getAttribute("data-name") ?? "";

/**
 * Returns a vote after a press on a mark.
 * @param {number} vote
 * @param {Element} mark
 */
export const toggled = (vote, mark) => vote ^ (1 << markable().indexOf(mark));

/** Shows a follower their own marks. @param {number} vote */
export function showMarks(vote) {
  for (const [bit, mark] of markable().entries()) mark.toggleAttribute("data-marked", !!(vote & (1 << bit)));
}

/** Returns the marked cells in words. */
export const markedWords = () => markable().filter((mark) => mark.hasAttribute("data-marked")).map(nameOf).join("; ");

/**
 * Returns for each cell how many expect it to fail.
 * @param {number[]} votes how many have given each vote, from vote 1
 */
const countMarks = (votes) => markable().map((_, bit) => votes.reduce((sum, n, i) => sum + ((i + 1) & (1 << bit) ? n : 0), 0));

/** Returns those counts in words, for the speaker's notes. @param {number[]} votes */
export const describeMarks = (votes) => countMarks(votes).map((n, i) => `${nameOf(markable()[i])} fails: ${n}`).join(" | ");

/** Shows the teacher those counts beside the cells. @param {number[]} votes */
export function drawMarks(votes) {
  const all = votes.reduce((a, b) => a + b, 0);
  if (!all) return;
  for (const [i, n] of countMarks(votes).entries()) {
    markable()[i].append(Object.assign(document.createElement("span"), { className: "votes", textContent: `${n} of ${all}` }));
  }
}
