// Results of challenges. Only this browser keeps them, the best of each.
import { recall, remember } from "../base/page.js";

const key = "viz.results", all = () => recall(key) ?? {};

export const isSolved = (challenge) => challenge in all();

// result keeps a result that the page shows, if it is the best one.
export function result() {
  const d = document.querySelector("[data-result]")?.dataset;
  if (d && !(+d.score >= all()[d.result])) remember(key, { ...all(), [d.result]: +d.score });
}

for (const [name, total] of Object.entries(all())) {
  const at = document.querySelector(`[data-kept="${CSS.escape(name)}"]`);
  if (at) at.textContent = `✓ solved${Number.isInteger(total) && total > 0 ? `, your best is ${total}` : ""}`;
}
