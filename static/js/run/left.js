// Runs that were left and for which no link has room. This tab keeps them, and shows them
// under the branches of the link.
import { recall, remember } from "../base/page.js";

const key = "viz.left", most = 12;
const all = () => recall(key, "sessionStorage") ?? [];

// leave keeps a run: its address, the step at which it was left, its length.
export function leave({ url, step, length }) {
  remember(key, [{ url, step, length }, ...all().filter((r) => r.url !== url)].slice(0, most), "sessionStorage");
}

// list shows the runs that are kept of the report on the page.
export function list(here) {
  const path = (url) => url.split("?")[0];
  const runs = all().filter((r) => path(r.url) === path(here) && r.url !== here);
  document.getElementById("kept")?.replaceChildren(...runs.flatMap((r, i) => {
    const a = document.createElement("a");
    a.href = r.url;
    a.className = "way";
    a.textContent = `${r.length} steps, left at step ${r.step}`;
    return [i ? " · " : "Kept by this page alone: ", a];
  }));
}
