// What an event would change, shown in its place.
import { view } from "../base/page.js";

function preview(e) {
  const el = e.target.closest?.(".event[data-preview]");
  unpreview();
  if (!el) return;
  for (const [key, value] of JSON.parse(el.dataset.preview)) {
    for (const thing of el.closest(".stage").querySelectorAll(`[data-cell="${CSS.escape(key)}"]`)) thing.classList.add("soon");
    const cell = view().querySelector(`[data-key="${CSS.escape(key)}"]`);
    if (!cell) continue;
    const ghost = document.createElement("span");
    ghost.className = "cell ghost";
    ghost.textContent = `next: ${value}`;
    cell.append(ghost);
  }
}

export function unpreview() {
  for (const g of document.querySelectorAll(".ghost")) g.remove();
  for (const thing of document.querySelectorAll(".soon")) thing.classList.remove("soon");
}

for (const kind of ["mouseover", "focusin"]) addEventListener(kind, preview);
