// What a cluster has logged, beside the steps of the run that fits it. The page that matched
// the log hands it on. Only this tab keeps it.
import { recall, remember } from "../base/page.js";

const key = "viz.matched";

// parts are what makes an address a run: report, setup and events.
function parts(url) {
  const [path, query] = url.split("?"), q = new URLSearchParams(query);
  return { setup: [path, q.get("v"), q.get("p")].join(" "), events: q.get("e")?.split(".") ?? [] };
}

const found = document.querySelector("[data-matched]");
if (found) {
  const lines = [...found.children].map((li) => [...li.querySelectorAll(".line")].map((p) => p.textContent.trim().replace(/\s+/g, " ")));
  remember(key, { url: found.dataset.matched, lines }, "sessionStorage");
}

let hasOpened = false; // the tab of the log, which is not the first; after that it is the reader's choice

// logged shows the lines of a step, as long as the run has come there in the same way.
export function logged(url, step) {
  const at = document.getElementById("matched"), log = at && recall(key, "sessionStorage");
  if (!log) return;
  const run = parts(url), fits = parts(log.url);
  const same = run.setup === fits.setup && step <= fits.events.length && fits.events.slice(0, step).every((e, i) => e === run.events[i]);
  const lines = (same && log.lines[step - 1]) || [];
  at.replaceChildren(...lines.map((text) => {
    const p = document.createElement("p");
    p.className = "line";
    p.textContent = text;
    return p;
  }));
  at.parentElement.hidden = !lines.length;
  if (lines.length && !hasOpened) hasOpened = at.closest("details").open = true;
}
