// Keeps in sight what the reader looks for in the menu of runs: the current run, or the group that has just opened.

/** @type {Element | null} What had the focus when the menu opened with the entries of an earlier step. */
let focusedAtOpening = null;

const isStale = () => document.querySelector("#presets [data-stale]") !== null;

addEventListener(
  "toggle",
  ({ target }) => {
    if (!(target instanceof Element)) return;
    if (target.id === "presets") focusedAtOpening = isStale() ? document.activeElement : null;
    if (target.matches("#presets .run-group[open]")) target.scrollIntoView({ block: "nearest" });
  },
  true,
);

/** Moves the focus to the current run once its entry has arrived, unless the reader has gone on. */
export function focusCurrentRun() {
  if (focusedAtOpening === null || isStale()) return;
  const hasMoved = document.activeElement !== focusedAtOpening;
  focusedAtOpening = null;
  const current = document.querySelector("#presets .presets [aria-current]");
  if (hasMoved || !(current instanceof HTMLElement)) return;
  const group = current.closest("details");
  if (group) group.open = true;
  current.focus();
}
