// Results of challenges. Only this browser keeps them, the best of each.
import { recall, remember } from "../base/page.js";

const key = "viz.results", all = () => recall(key) ?? {};

const penaltiesKey = "viz.penalties";

// result keeps a result that the page shows, if it is the best one.
// Only the address has the hints, so the browser's Back drops them. Their penalty is therefore kept too.
export function result() {
  const d = document.querySelector("[data-challenge]")?.dataset;
  if (!d) return;
  const kept = all();
  const penalties = recall(penaltiesKey) ?? {};
  const isReplay = "isAtStart" in d && d.challenge in kept;
  const earlier = isReplay ? 0 : (penalties[d.challenge] ?? 0);
  const penalty = Math.max(+d.penalty, earlier);
  const isSolved = document.querySelector("[data-result]");
  if (!isSolved) return remember(penaltiesKey, { ...penalties, [d.challenge]: penalty });
  const total = +d.used + penalty;
  if (!(total >= kept[d.challenge])) remember(key, { ...kept, [d.challenge]: total });
}

for (const [name, total] of Object.entries(all())) {
  const at = document.querySelector(`[data-kept="${CSS.escape(name)}"]`);
  if (at) at.textContent = `✓ solved${Number.isInteger(total) && total > 0 ? `, your best is ${total}` : ""}`;
}
