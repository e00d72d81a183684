// Points to what a step has changed, if none of that is in sight.
import { findDock } from "./dock.js";

const pointer = Object.assign(document.createElement("button"), { type: "button", id: "offscreen", className: "btn" });
const foldSummary = ".folded-change, .more-places mark"; // says that a fold has all the changes of the step

/**
 * Returns the vertical range of the window in which the diagram can be seen.
 * @param {Element} board
 */
function visibleRange(board) {
  const around = board.closest(".panes");
  const panes = (around?.clientHeight ? around : board).getBoundingClientRect(); // in a wide window, it has no box
  const limit = around?.clientHeight ? document.querySelector(".patch-limit > p") : null;
  const cover = limit && getComputedStyle(limit).position === "absolute" ? limit : findDock();
  return {
    top: document.querySelector(".verdict")?.getBoundingClientRect().bottom ?? panes.top,
    bottom: Math.min(innerHeight, cover ? cover.getBoundingClientRect().top : panes.bottom),
  };
}

/** @param {Element} value */
function isFolded(value) {
  return Boolean(value.closest(".later")) && !value.getClientRects().length;
}

/**
 * Returns the values of which one should be in sight: what a text points at, a new failure, the cure, or else all
 * that have changed. Those are beside the point while routine steps pass, below an outcome, and in a closed fold,
 * unless that has all the changes.
 * @param {Element} board
 */
function changedValues(board) {
  const outlined = [...board.querySelectorAll(".place.front:not([data-way] *)")];
  const pointedAt = outlined.flatMap((place) => [...place.querySelectorAll(".thing")]);
  if (outlined.length) return pointedAt.length ? pointedAt : outlined; // a text may be about an empty queue
  const isAboutEvent = !document.querySelector("[data-passing], .verdict.is-outcome");
  const cure = document.querySelector(".verdict.is-outcome") ? [".cured"] : [];
  for (const selector of [".harm.badged.changed", ...cure, ".subject", ...(isAboutEvent ? [".changed"] : [])]) {
    const values = [...board.querySelectorAll(`.place :is(.thing, .index)${selector}`)];
    const foldSaysIt = board.querySelector(foldSummary);
    if (values.length) return selector.startsWith(".harm") || foldSaysIt ? values : values.filter((value) => !isFolded(value));
  }
  return [];
}

/** @param {Element} value */
function describe(value) {
  const node = value.closest("[data-node]")?.getAttribute("aria-label");
  const place = value.closest(".place")?.querySelector("ul")?.getAttribute("aria-label");
  const text = value.matches(".place") ? "" : (value.querySelector("b, dfn, span:not(.sr)")?.textContent ?? "");
  const isWorthQuoting = /\p{L}/u.test(text); // a dash or a bare number says nothing here
  return `“${place}” on ${node}${isWorthQuoting ? `: ${text}` : ""}`;
}

/** @param {Element} value */
function reveal(value) {
  const fold = value.closest(".bands, .node")?.querySelector("input.unfold");
  if (fold instanceof HTMLInputElement && !value.getClientRects().length) fold.checked = true;
  value.scrollIntoView({ block: "center" });
  document.getElementById("board")?.focus({ preventScroll: true });
  pointer.remove();
}

/** Shows or removes the pointer. */
export function pointToChanges() {
  const board = document.getElementById("board");
  if (!board || board.querySelector(".var")) return pointer.remove(); // an opened file lists its changes
  const { top, bottom } = visibleRange(board);
  const values = changedValues(board);
  const boxes = values.map((value) => value.getBoundingClientRect());
  const summaries = [...board.querySelectorAll(foldSummary)].map((line) => line.getBoundingClientRect());
  const isInSight = [...boxes, ...summaries].some((box) => box.height && box.top >= top - 2 && box.bottom <= bottom + 2);
  const hasLeftDiagram = board.getBoundingClientRect().bottom < (top + bottom) / 2 || bottom < top + 100;
  if (!values.length || isInSight || hasLeftDiagram) return pointer.remove();
  const arrow = boxes[0].top < top ? "↑" : "↓";
  pointer.textContent = `${boxes[0].height ? arrow : "Show"} ${describe(values[0])}`;
  pointer.onclick = () => reveal(values[0]);
  pointer.style.bottom = `${innerHeight - bottom}px`;
  pointer.style.right = `${innerWidth - board.getBoundingClientRect().right}px`;
  if (!pointer.isConnected) board.append(pointer);
}

for (const type of ["scroll", "resize", "change"]) addEventListener(type, pointToChanges, { capture: true, passive: true });
document.fonts.ready.then(pointToChanges);
