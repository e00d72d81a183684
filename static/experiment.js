// The grid of an experiment keeps the results that the reader has seen. A page has only that of its own cell.
import { recall, remember } from "./page.js";

/** @typedef {{tone: string, mark: string, words: string}} Result */

/** @param {Element} cell @returns {Result} */
function resultOf(cell) {
  const mark = cell.querySelector("b")?.textContent ?? "";
  const tone = ["ok", "bad"].find((name) => cell.classList.contains(name)) ?? "";
  return { tone, mark, words: (cell.firstElementChild?.textContent ?? "").replace(mark, "").trim() };
}

/** @param {Element} cell @param {Result} result */
function fill(cell, { tone, mark, words }) {
  cell.classList.remove("untried");
  if (tone) cell.classList.add(tone);
  const sign = Object.assign(document.createElement("b"), { textContent: mark });
  sign.setAttribute("aria-hidden", "true");
  cell.firstElementChild?.replaceChildren(sign, ` ${words}`);
}

/** Has the main button leave the chapter, since its points need no showing. @param {string} onward */
function leadOnward(onward) {
  const next = document.getElementById("turn-next");
  if (!next || !onward || document.querySelector("#view[data-way], #ask")) return;
  if (next.getAttribute("href") === onward) return;
  next.textContent = "Next";
  next.setAttribute("href", onward);
  for (const name of ["first", "last", "end"]) delete next.dataset[name];
}

/** Remembers the result that the page has, and fills in the earlier ones. Call it for each page. */
export function showTried() {
  const grid = document.getElementById("experiment");
  if (!grid) return;
  const key = `viz.tried.${grid.dataset.name}`;
  /** @type {Record<string, Result>} */
  const tried = recall(key, "sessionStorage") ?? {};
  for (const cell of grid.querySelectorAll(".trial")) {
    if (!cell.classList.contains("untried")) tried[cell.id] = resultOf(cell);
    else if (tried[cell.id] && !cell.hasAttribute("aria-current")) fill(cell, tried[cell.id]);
  }
  remember(key, tried, "sessionStorage");
  if (!grid.querySelector("[data-point].untried")) leadOnward(grid.dataset.onward ?? "");
}
