// The tab "Notes": it edits the note on the step that is shown, and lists all notes of the draft.
// Each key is saved at once, so leaving a step loses nothing.
import { change, home, isSaved, load, review, runForm, takeBack } from "./drafts.js";

/** @import { Note, Place, Review, Stop } from "./drafts.js" */

const typingPause = 300; // milliseconds
const opensKey = "viz.draft.opens";

/** @param {string} id */
const part = (id) => /** @type {HTMLInputElement} */ (document.getElementById(id));
const writer = () => /** @type {HTMLElement | null} */ (document.querySelector(":not([data-stale])>#writer"));
/** Returns the query of the step for a note, with the events from the page's form. */
const here = () => writer()?.dataset.at?.replace("&e=", () => `&e=${runForm()?.querySelector("[name=e]")?.getAttribute("value")}`);
const step = () => Number(part("view").dataset.step);

/** Where the notes are, by their `at`, seen from the run that was asked about. @type {Map<string, Stop>} */
let stops = new Map();
/** @type {Review | null} */
let reviewed = null;
let asked = "", seenRun = "", problem = "", timer = 0;
let chosen = -1; // the position of the note that the reader has chosen, or the end for a new one
let isTyping = false, isPointing = false, shownAt = "";

/** Returns the query of the page's run, without the step. */
function run() {
  const fields = [...(runForm()?.querySelectorAll("input") ?? [])].filter((field) => field.name !== "k");
  return fields.map((field) => `${field.name}=${field.value}`).join("&");
}

/** @param {Note} note */
const stepOnRun = (note) => (seenRun === run() && stops.get(note.at)?.isOnRun ? stops.get(note.at)?.step : undefined);
/** @param {Note} note */
const isHere = (note) => note.at === here() || stepOnRun(note) === step();

/**
 * Returns the position of the note in the editor, or -1 for a new one.
 * @param {Note[]} notes
 */
function current(notes) {
  if (chosen === notes.length) return -1;
  return notes[chosen] && isHere(notes[chosen]) ? chosen : notes.findIndex(isHere);
}

/**
 * Edits the note of this step. A new one goes before the notes on later steps of the run.
 * @param {(note: Note) => void} edit
 * @param {boolean} isNewStep of Undo
 */
function editHere(edit, isNewStep = true) {
  const at = here();
  if (at === undefined) return;
  change((notes) => {
    chosen = current(notes);
    if (chosen < 0) {
      const later = notes.findIndex((note) => (stepOnRun(note) ?? -1) > step());
      chosen = later < 0 ? notes.length : later;
      notes.splice(chosen, 0, { title: "", text: "", at });
    }
    edit(notes[chosen]);
  }, isNewStep);
}

/** Has the server pack the draft, unless it has done so. Resolves to null if there is no link. */
async function refresh() {
  const { notes } = load(), fields = { draft: JSON.stringify({ notes }), at: run() }, question = fields.draft + fields.at;
  if (!notes.length || (question === asked && reviewed)) return notes.length ? reviewed : null;
  [asked, reviewed] = [question, null];
  const answer = await review(fields).catch((/** @type {Error} */ error) => error);
  if (asked !== question) return null;
  problem = answer instanceof Error ? answer.message : "";
  if (!(answer instanceof Error)) [reviewed, seenRun, stops] = [answer, fields.at, new Map(notes.map((note, i) => [note.at, answer.stops[i]]))];
  draw();
  return reviewed;
}

/**
 * @param {string} tag
 * @param {Record<string, string>} attributes
 * @param {(Node | string)[]} children
 */
function element(tag, attributes, ...children) {
  const made = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, value);
  made.append(...children);
  return made;
}

/**
 * @param {Note} note
 * @param {number} i
 * @param {boolean} isCurrent
 */
function row(note, i, isCurrent) {
  const stop = stops.get(note.at), title = note.title || note.text || "(no title)";
  /** @type {(action: string, sign: string, label: string) => HTMLElement} */
  const button = (action, sign, label) => element("button", { type: "button", "data-note": `${i}`, "data-does": action, title: label, "aria-label": `${label}: ${title}` }, sign);
  const link = element("a", { "data-note": `${i}`, "data-does": "choose", ...(stop && { href: stop.href }), ...(isCurrent && { "aria-current": "true" }) },
    element("b", {}, `${i + 1}`), element("bdi", {}, title), element("small", {}, stop ? `step ${stop.step}${stop.version && ` · ${stop.version}`}` : ""));
  const move = button("here", "move here", "Move here, to this step");
  move.toggleAttribute("disabled", isHere(note));
  return element("li", {}, link, move, button("up", "↑", "Earlier"), button("down", "↓", "Later"), button("delete", "✕", "Delete"));
}

/** @param {Note[]} notes */
function drawTimeline(notes) {
  const slider = part("slider"), steps = notes.map(stepOnRun);
  for (const old of document.querySelectorAll(".noted")) old.remove();
  for (const at of new Set(slider ? steps : [])) {
    const i = steps.indexOf(at), stop = stops.get(notes[i].at);
    if (at === undefined || !stop) continue;
    const mark = element("a", { class: "noted", href: stop.href, "data-note": `${i}`, "data-does": "choose", title: notes[i].title, "aria-label": `note ${i + 1}: ${notes[i].title}` }, `${i + 1}`);
    mark.style.left = `${(100 * at) / Math.max(1, Number(slider.max))}%`;
    slider.after(mark);
  }
}

/** @param {Place[]} places */
function drawPlaces(places) {
  const isOpen = !!writer()?.closest("details[open]");
  for (const old of document.querySelectorAll(".pointer")) old.remove();
  for (const box of document.querySelectorAll("#view .stage .place")) {
    const node = box.closest("[data-node]"), place = { node: node?.getAttribute("data-node") ?? "", title: box.querySelector(".caption>*")?.textContent ?? "", key: box.getAttribute("data-place") ?? "" };
    const isChosen = places.some((p) => p.node === place.node && p.title === place.title);
    box.classList.toggle("pointed", isOpen && isChosen);
    const label = `${node?.getAttribute("aria-label")}: ${place.title}`;
    if (isOpen && isPointing) box.append(element("button", { type: "button", class: "pointer", "data-does": "point", "data-note": JSON.stringify(place), "aria-pressed": `${isChosen}`, "aria-label": label }));
  }
  part("note-places")?.replaceChildren(...places.map((place) => {
    const label = `${document.querySelector(`[data-node="${CSS.escape(place.node)}"]`)?.getAttribute("aria-label") ?? place.node}: ${place.title}`;
    return element("li", {}, element("button", { type: "button", "data-does": "unpoint", "data-note": JSON.stringify(place), "aria-label": `Remove ${label}` }, `${label} ✕`));
  }));
}

function roomSentence() {
  const kept = isSaved() ? "The draft is saved in this browser." : "This browser cannot save the draft: copy its link, or save it as a file.";
  if (problem || !reviewed) return `${kept} ${problem}`;
  const count = Math.abs(reviewed.room).toLocaleString("en");
  return reviewed.room < 0 ? `${kept} It is ${count} characters too long for a link: shorten it, or save it as a file.` : `${kept} Its link has room for ${count} more characters.`;
}

function draw() {
  const { notes, undo } = load(), i = current(notes), focused = /** @type {HTMLElement | null} */ (document.activeElement)?.dataset;
  drawTimeline(notes);
  drawPlaces(notes[i]?.places ?? []);
  if (!part("writer")) return;
  for (const name of /** @type {const} */ (["title", "text"])) {
    const field = part(`note-${name}`), value = notes[i]?.[name] ?? "";
    field.readOnly = !writer();
    if (field.value !== value) field.value = value;
  }
  part("note-title").placeholder = `Title of a note on step ${step()}`;
  part("note-list").replaceChildren(...notes.map((note, n) => row(note, n, n === i)));
  part("note-point").setAttribute("aria-pressed", `${isPointing}`);
  [part("note-empty").hidden, part("note-ways").hidden] = [notes.length > 0, !notes.length];
  [part("note-undo").disabled, part("note-another").disabled] = [!undo.length, i < 0];
  if (reviewed || problem || !notes.length || !part("note-room").textContent) {
    part("note-room").textContent = notes.length ? roomSentence() : "";
    part("note-room").classList.toggle("x", !!problem || !isSaved() || (reviewed?.room ?? 0) < 0);
    part("note-read").disabled = part("note-copy").disabled = (reviewed?.room ?? 0) < 0;
  }
  if (focused?.does && document.activeElement === document.body) refocus(focused.does, focused.note ?? "");
}

/** @type {(action: string, note: string) => void} */
function refocus(action, note) {
  const same = document.querySelector(`[data-does="${action}"][data-note="${CSS.escape(note)}"]:not(.noted,:disabled)`);
  /** @type {HTMLElement} */ (same ?? part("note-undo")).focus({ preventScroll: true });
}

/** Shows the draft on a page that has just arrived. */
export function showDraft() {
  if (!part("my-notes")) return;
  const at = `${run()} ${step()}`;
  if (at !== shownAt && chosen === load().notes.length) chosen = -1;
  [isTyping, shownAt] = [isTyping && at === shownAt, at];
  if (recallOpening()) part("my-notes").setAttribute("open", "");
  draw();
  refresh();
}

function recallOpening() {
  try {
    const opens = sessionStorage.getItem(opensKey);
    sessionStorage.removeItem(opensKey);
    return opens !== null;
  } catch {
    return false;
  }
}

/** @type {(i: number, by: number) => void} */
function shift(i, by) {
  if (!load().notes[i + by]) return;
  change((notes) => notes.splice(i + by, 0, ...notes.splice(i, 1)));
  chosen = i + by;
  draw();
  refocus(by < 0 ? "up" : "down", `${i + by}`);
}

/** @param {string} json of a place */
const togglePlace = (json) => editHere((note) => {
  const place = /** @type {Place} */ (JSON.parse(json)), all = note.places ?? [];
  const others = all.filter((p) => p.node !== place.node || p.title !== place.title);
  note.places = others.length < all.length ? others : [...all, place];
});

async function copyLink() {
  const answer = await refresh(), field = part("note-link");
  if (!answer || answer.room < 0) return;
  [field.value, field.hidden] = [answer.link, false];
  field.select();
  const isCopied = await navigator.clipboard?.writeText(answer.link).then(() => true, () => false);
  part("note-says").textContent = isCopied ? "Copied." : "The link is selected: press Ctrl+C or ⌘C.";
}

/**
 * Makes the notes of a link the draft. Undo brings back the draft that was there.
 * @param {HTMLElement} button
 */
async function editCopy(button) {
  try {
    const answer = await review({ text: /** @type {HTMLInputElement} */ (document.querySelector("#turn [name=text]")).value });
    change((notes) => notes.splice(0, notes.length, ...answer.notes));
    sessionStorage.setItem(opensKey, "");
    location.assign(answer.stops[Number(button.dataset.note)].href);
  } catch (error) {
    part("status").textContent = `No copy was made. ${/** @type {Error} */ (error).message}`;
  }
}

/** @type {Record<string, (note: string, control: HTMLElement) => unknown>} */
const actions = {
  choose: (i) => { chosen = Number(i); },
  here: (i) => change((notes) => { [notes[Number(i)].at, chosen] = [here() ?? notes[Number(i)].at, Number(i)]; }),
  up: (i) => shift(Number(i), -1),
  down: (i) => shift(Number(i), 1),
  delete: (i) => change((notes) => { notes.splice(Number(i), 1); chosen = -1; }),
  point: togglePlace,
  unpoint: togglePlace,
  "note-point": () => { isPointing = !isPointing; },
  "note-another": () => { chosen = load().notes.length; part("note-title").focus(); },
  "note-undo": () => { chosen = -1; takeBack(); },
  "note-read": () => refresh().then((answer) => answer && answer.room >= 0 && location.assign(answer.path)),
  "note-copy": copyLink,
  "edit-copy": (_, button) => editCopy(button),
};

addEventListener("click", ({ target }) => {
  const control = /** @type {HTMLElement | null} */ (target instanceof Element ? target.closest("[data-does],button") : null);
  const name = control?.dataset.does ?? control?.id ?? "";
  if (!control || !Object.hasOwn(actions, name)) return;
  isTyping = false;
  clearLink();
  actions[name](control.dataset.note ?? "", control);
  if (!["note-read", "note-copy", "edit-copy"].includes(name)) setTimeout(showDraft); // a link must first be followed
});

function clearLink() {
  if (part("note-link")) [part("note-link").hidden, part("note-says").textContent] = [true, ""];
}

addEventListener("input", ({ target }) => {
  const name = target === part("note-title") ? "title" : target === part("note-text") && "text";
  if (!name) return;
  editHere((note) => { note[name] = part(`note-${name}`).value; }, !isTyping);
  isTyping = true;
  clearLink();
  draw();
  clearTimeout(timer);
  timer = setTimeout(refresh, typingPause);
});

addEventListener("submit", ({ target }) => {
  if (target !== part("note-export")) return;
  part("note-export").setAttribute("action", `${home()}/draft/export`);
  part("note-draft").value = JSON.stringify({ notes: load().notes });
});
addEventListener("focusout", () => { isTyping = false; });
addEventListener("storage", showDraft);
addEventListener("toggle", ({ target }) => target instanceof Element && target.matches(".tab") && showDraft(), true);
