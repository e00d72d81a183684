// The vote of a class on an experiment: which of its cells fail? A vote has one bit for each cell.
import { view } from "../base/page.js";

/**
 * The vote "None of them". Its bit follows those of the six cells that a vote can have, since 0 means "has not voted".
 */
const noFailureBit = 1 << 6;

/**
 * Returns the marks of the cells, followed by "None of them". It is empty unless a class votes on all cells at once.
 */
export const votableMarks = () => [...(view()?.querySelectorAll("[data-votes-marks] .predict") ?? [])];

/** Reports whether the class can still mark cells: the teacher has tried none. */
export const isMarking = () => votableMarks().length > 0 && !!document.getElementById("marking");

/** @param {Element} mark */
const bitOf = (mark) => (mark.matches(".no-failure") ? noFailureBit : 1 << votableMarks().indexOf(mark));

/**
 * Returns a vote after a press on a mark. "None of them" and the cells exclude each other.
 * @param {number} vote
 * @param {Element} mark
 */
export function toggleMark(vote, mark) {
  const bit = bitOf(mark);
  const kept = bit === noFailureBit ? vote & noFailureBit : vote & ~noFailureBit;
  return kept ^ bit;
}

/**
 * Shows a student their own marks. One who has not voted is not judged.
 * @param {number} vote
 */
export function showOwnMarks(vote) {
  for (const mark of votableMarks()) {
    mark.toggleAttribute("data-marked", !!(vote & bitOf(mark)));
    mark.toggleAttribute("data-judged", vote > 0);
  }
}

/** Returns the marked cells in words. */
export function describeMarkedCells() {
  const marked = votableMarks().filter((mark) => mark.hasAttribute("data-marked"));
  return marked.map((mark) => mark.getAttribute("data-name")).join("; ");
}

/**
 * Returns words such as "2 of 3" for the ID of each mark. There are none if nobody has voted.
 * @param {number[]} votes the element i counts the students whose vote is i + 1
 * @returns {Record<string, string>}
 */
export function countMarks(votes) {
  const all = votes.reduce((a, b) => a + b, 0);
  const countOf = (/** @type {number} */ bit) => votes.reduce((sum, n, i) => sum + ((i + 1) & bit ? n : 0), 0);
  if (!all) return {};
  return Object.fromEntries(votableMarks().map((mark) => [mark.id, `${countOf(bitOf(mark))} of ${all}`]));
}

/**
 * Shows the teacher how many students have marked each cell.
 * @param {number[]} votes
 */
export function drawMarkCounts(votes) {
  for (const mark of votableMarks()) mark.removeAttribute("data-counted");
  for (const [id, count] of Object.entries(countMarks(votes))) {
    const className = count.startsWith("0 ") ? "votes no-votes" : "votes";
    const mark = document.getElementById(id);
    mark?.append(Object.assign(document.createElement("span"), { className, textContent: count }));
    mark?.setAttribute("data-counted", "");
  }
}
