// What is known beside a step: what an event would change, shown in its place, and how far the
// next failure is.
import { root, view } from "./page.js";
import { engineReady } from "./relay.js";

function preview(e) {
  const el = e.target.closest?.(".event[data-preview]");
  unpreview();
  if (!el || !root.dataset.live) return;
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

let asking, said = "";

// danger asks how far a failure is after each event. The step does not wait for it. run is the
// address of a step; without one it asks nothing.
export function danger(run) {
  asking?.abort();
  if (!run || "asks" in view().dataset) return;
  const at = document.getElementById("known");
  if (at && !at.textContent) {
    at.textContent = said; // unseen, it keeps the room of the next sentence
    at.classList.toggle("stale", !!said);
  }
  asking = new AbortController();
  ask(run, asking);
}

async function ask(run, mine) {
  try {
    if (root.dataset.site) await engineReady();
    const [path, query] = run.split("?");
    const late = setTimeout(() => mine.abort(), root.dataset.site ? 15000 : 2000); // the server tells something within half a second
    const answer = await fetch(`${path}/danger${query ? `?${query}` : ""}`, { signal: mine.signal });
    clearTimeout(late);
    if (answer.ok) for await (const known of lines(answer.body)) if (!mine.signal.aborted) tell(known);
  } catch {
    if (mine !== asking) return;
    tell({ here: "", note: "The server has not answered how soon a rule can break.", events: {} });
  }
}

// lines reads a stream of JSON, one line at a time.
async function* lines(stream) {
  const reader = stream.pipeThrough(new TextDecoderStream()).getReader();
  for (let rest = "", more; (more = await reader.read()) && !more.done;) {
    const whole = (rest + more.value).split("\n");
    rest = whole.pop();
    yield* whole.map((line) => JSON.parse(line));
  }
}

function tell(known) {
  for (const el of view().querySelectorAll(".next .ev")) {
    const far = known.events[el.dataset.event], at = el.querySelector("[data-far]");
    if (!far || !at) continue;
    at.className = `far ${far.tone}`;
    at.textContent = far.text;
  }
  const at = document.getElementById("known");
  if (!at) return; // nothing more can happen
  at.textContent = said = known.here;
  at.classList.remove("stale");
  document.getElementById("distances").textContent = known.note;
}
