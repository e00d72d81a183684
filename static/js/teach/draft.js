// The editor of a walkthrough: it edits the note on the step that is shown, and lists all notes of
// the draft. Each key is saved at once, so leaving a step loses nothing.
import { setBusy } from "../base/busy.js";
import { forgetCopies, writeClipboard } from "../run/copy.js";
import {
  changeNotes,
  describeNoteCount,
  discardShelvedDraft,
  createElement,
  reportPath,
  isDraftSaved,
  loadDraft,
  elementByID,
  replaceDraft,
  requestReview,
  runForm,
  undoChange,
} from "./drafts.js";
import { takeFragment } from "../navigation/history.js";
import { waitForEngineWithNotice } from "../navigation/prerendered.js";
import { recall, remember, root } from "../base/page.js";
import { afterPress } from "../base/press.js";
import { offerWayBackToNote, visit, listenForWalkControls } from "./walks.js";
import { timelinePositionOf } from "../base/timeline.js";

/** @import { Note, Place, Review, Stop } from "./drafts.js" */

const typingPause = 300; // milliseconds
const noteFields = /** @type {const} */ (["title", "text"]);
const openKey = "viz.editor.open";

/** Returns the query of the step for a note, with the events from the page's form. */
function noteQuery() {
  const events = runForm()?.querySelector("[name=e]")?.getAttribute("value");
  return elementByID("share-notes")?.dataset.at?.replace("&e=", () => `&e=${events}`);
}
const shownStep = () => Number(elementByID("view").dataset.step);

/** Where the notes are, by their `at`, seen from the run that was asked about. @type {Map<string, Stop>} */
let noteStops = new Map();
/** @type {Review | null} */
let lastReview = null;
let lastQuestion = "";
let reviewedRun = "";
let reviewError = "";
let typingTimer = 0;
let chosenIndex = -1; // the position of the note that the reader has chosen, or the end for a new one
/** The path of the report on which the editor is open. Who joins a class begins without it. @type {string} */
let openAt = "at" in root.dataset && !("presents" in root.dataset) ? "" : recall(openKey, "sessionStorage");
const isEditorOpen = () => openAt === reportPath();
let isTyping = false;
let isPointing = false;
let shownAt = "";

/** Returns the query of the page's run, without the step. */
function runQuery() {
  const fields = [...(runForm()?.querySelectorAll("input") ?? [])].filter((field) => field.name !== "k");
  return fields.map((field) => `${field.name}=${field.value}`).join("&");
}

/**
 * Returns the step of a note, if it is known to lie on the run that is shown.
 * @param {Note} note
 */
function stepOnRun(note) {
  const stop = noteStops.get(note.at);
  return stop?.isOnRun && reviewedRun === runQuery() ? stop.step : undefined;
}
/** @param {Note} note */
const isOnShownStep = (note) => note.at === noteQuery() || stepOnRun(note) === shownStep();

/**
 * Returns the position of the note in the editor, or -1 for a new one.
 * @param {Note[]} notes
 */
function editedIndex(notes) {
  if (chosenIndex === notes.length) return -1;
  return notes[chosenIndex] && isOnShownStep(notes[chosenIndex]) ? chosenIndex : notes.findIndex(isOnShownStep);
}

/**
 * Edits the note of this step. A new one goes before the notes on later steps of the run.
 * @param {(note: Note) => void} edit
 * @param {boolean} isNewStep of Undo
 */
function editShownNote(edit, isNewStep = true) {
  const at = noteQuery();
  if (at === undefined) return;
  changeNotes((notes) => {
    chosenIndex = editedIndex(notes);
    if (chosenIndex < 0) {
      const later = notes.findIndex((note) => (stepOnRun(note) ?? -1) > shownStep());
      chosenIndex = later < 0 ? notes.length : later;
      notes.splice(chosenIndex, 0, { title: "", text: "", at });
    }
    edit(notes[chosenIndex]);
  }, isNewStep);
}

/**
 * Has the server pack the draft, unless it has done so. Resolves to null if there is no link.
 * @returns {Promise<Review | null>}
 */
async function reviewDraft() {
  const { notes } = loadDraft();
  const fields = { draft: JSON.stringify({ notes }), at: runQuery() };
  const question = fields.draft + fields.at;
  if (!notes.length) return null;
  if (question === lastQuestion && lastReview) return lastReview;
  lastQuestion = question;
  lastReview = null;
  const answer = await requestReview(fields).catch((/** @type {Error} */ error) => error);
  if (lastQuestion !== question) return reviewDraft(); // the draft or the run has changed meanwhile
  if (answer instanceof Error) {
    reviewError = answer.message;
  } else {
    reviewError = "";
    lastReview = answer;
    reviewedRun = fields.at;
    noteStops = new Map(notes.map((note, i) => [note.at, answer.stops[i]]));
  }
  afterPress(drawEditor);
  return lastReview;
}

/**
 * @param {string} action a key of the actions in draft.js
 * @param {string} argument what the action applies to
 * @param {string} label for screen readers
 * @param {string} text
 */
function createActionButton(action, argument, label, text = "") {
  const attributes = { type: "button", "data-does": action, "data-note": argument, "aria-label": label };
  return createElement("button", attributes, text);
}

/**
 * Returns words such as "step 4 · Patched".
 * @param {Stop} stop
 */
const describeStop = ({ step, version }) => (version ? `step ${step} · ${version}` : `step ${step}`);

/**
 * @param {Note} note
 * @param {number} i
 * @param {boolean} isCurrent
 */
function createNoteRow(note, i, isCurrent) {
  const stop = noteStops.get(note.at);
  const title = note.title || note.text || "(no title)";
  /** @type {(action: string, sign: string, label: string) => HTMLElement} */
  const createButton = (action, sign, label) => {
    const button = createActionButton(action, `${i}`, `${label}: ${title}`, sign);
    button.title = label;
    return button;
  };
  const link = createElement(
    "a",
    { "data-note": `${i}`, "data-does": "choose" },
    createElement("b", {}, `${i + 1}`),
    createElement("bdi", {}, title),
    createElement("small", {}, stop ? describeStop(stop) : ""),
  );
  if (stop) link.setAttribute("href", stop.href);
  if (isCurrent) link.setAttribute("aria-current", "true");
  const move = createButton("here", "move", "Move here, to this step");
  move.toggleAttribute("disabled", isOnShownStep(note) || noteQuery() === undefined);
  const up = createButton("up", "↑", "Earlier");
  const down = createButton("down", "↓", "Later");
  const remove = createButton("delete", "✕", "Delete");
  return createElement("li", {}, link, move, up, down, remove);
}

/**
 * Gives a list its items. An unchanged list stays, and so does the focus in it.
 * @param {Element | null} list
 * @param {HTMLElement[]} items
 */
function fillList(list, items) {
  if (list?.children.length !== items.length || items.some((item, i) => !item.isEqualNode(list.children[i]))) {
    list?.replaceChildren(...items);
  }
}

/** @param {Note[]} notes */
function drawTimeline(notes) {
  const slider = elementByID("slider");
  const steps = notes.map(stepOnRun);
  for (const old of document.querySelectorAll(".noted")) old.remove();
  for (const at of new Set(slider ? steps : [])) {
    const i = steps.indexOf(at);
    const stop = noteStops.get(notes[i].at);
    if (at === undefined || !stop) continue;
    const attributes = {
      class: "noted",
      href: stop.href,
      "data-note": `${i}`,
      "data-does": "choose",
      title: notes[i].title,
      "aria-label": `note ${i + 1}: ${notes[i].title}`,
    };
    const mark = createElement("a", attributes, `${i + 1}`);
    mark.style.left = `${100 * timelinePositionOf(at)}%`;
    slider.after(mark);
  }
}

/**
 * Returns the key of a place. A draft of release 0.5 has none, so it is derived from the title.
 * @param {Place} place
 */
function keyOf({ key, title }) {
  const isInFile = reportPath().includes("/s/file-");
  return key ?? (isInFile ? title : title.toLowerCase().replaceAll(" ", "-"));
}

/** @type {(a: Place, b: Place) => boolean} */
const isSamePlace = (a, b) => a.node === b.node && keyOf(a) === keyOf(b);

/** @param {Place[]} places */
function drawPlaces(places) {
  const isShown = !elementByID("my-notes").hidden && noteQuery() !== undefined;
  for (const old of document.querySelectorAll(".pointer")) old.remove();
  for (const box of document.querySelectorAll("#view .stage .place")) {
    const node = box.closest("[data-node]");
    const place = {
      node: node?.getAttribute("data-node") ?? "",
      title: (box.closest(".column") ?? box).querySelector(".caption>*")?.textContent ?? "",
      key: box.getAttribute("data-place") ?? "",
    };
    const isChosen = places.some((p) => isSamePlace(p, place));
    box.classList.toggle("pointed", isShown && isChosen);
    if (!isShown || !isPointing) continue;
    const label = `${node?.getAttribute("aria-label")}: ${place.title}`;
    const button = createActionButton("point", JSON.stringify(place), label);
    button.className = "pointer";
    button.setAttribute("aria-pressed", `${isChosen}`);
    box.append(button);
  }
  fillList(elementByID("note-places"), places.map(createPlaceRow));
}

/** @param {Place} place */
function createPlaceRow(place) {
  const node = document.querySelector(`[data-node="${CSS.escape(place.node)}"]`);
  const label = `${node?.getAttribute("aria-label") ?? place.node}: ${place.title}`;
  const remove = createActionButton("unpoint", JSON.stringify(place), `Remove ${label}`, `${label} ✕`);
  return createElement("li", {}, remove);
}

/** Says whether the draft is saved, and whether it fits into a link. */
function describeStorage() {
  const kept = isDraftSaved()
    ? "The draft is saved in this browser."
    : "This browser cannot save the draft: copy its link, or save it as a file.";
  if (reviewError || !lastReview) return `${kept} ${reviewError}`;
  const advice = lastReview.room < 0 ? ": shorten it, or save it as a file" : "";
  return `${kept} It takes ${lastReview.percent}% of what a link holds${advice}.`;
}

/** @param {Note[]} notes */
function drawStorage(notes) {
  const awaitsReview = notes.length > 0 && !lastReview && !reviewError;
  if (awaitsReview && elementByID("note-room").textContent) return; // the old text stays until the answer
  const isTooLong = (lastReview?.room ?? 0) < 0;
  elementByID("note-room").textContent = notes.length ? describeStorage() : "";
  elementByID("note-room").classList.toggle("x", !!reviewError || !isDraftSaved() || isTooLong);
  elementByID("note-meter").hidden = !notes.length || !lastReview;
  elementByID("note-meter").setAttribute("value", `${lastReview?.percent ?? 0}`);
  elementByID("note-read").disabled = isTooLong;
  elementByID("note-copy").disabled = isTooLong;
}

/** @param {Note[][]} shelf */
function drawShelf(shelf) {
  elementByID("note-shelf").hidden = !shelf.length;
  fillList(elementByID("note-shelf").lastElementChild, shelf.map(createShelfRow));
}

/**
 * @param {Note[]} notes of an earlier draft
 * @param {number} i its position on the shelf
 */
function createShelfRow(notes, i) {
  const name = `${notes[0].title || "(no title)"}, ${describeNoteCount(notes)}`;
  const reopen = createActionButton("reopen", `${i}`, `Open ${name}`, "Open");
  const discard = createActionButton("discard", `${i}`, `Delete ${name}`, "✕");
  return createElement("li", {}, createElement("bdi", {}, name), reopen, discard);
}

/** Puts the editor over the tabs of the panel, or into the margin that a narrow window has above the timeline. */
function placeEditor() {
  if (!elementByID("tabs")) return; // a chapter has taken the place of the step
  const { top, width, height } = elementByID("tabs").getBoundingClientRect();
  const bottom = elementByID("schedule").getBoundingClientRect().top;
  for (const [name, pixels] of Object.entries({ top, width, height, bottom })) {
    elementByID("my-notes").style.setProperty(`--dock-${name}`, `${pixels}px`);
  }
}
const panelObserver = new ResizeObserver(placeEditor);

function drawEditor() {
  const { notes, undo, shelf } = loadDraft();
  const i = editedIndex(notes);
  const focused = /** @type {HTMLElement | null} */ (document.activeElement)?.dataset;
  const canWrite = noteQuery() !== undefined;
  elementByID("my-notes").hidden = !isEditorOpen() || !elementByID("share-notes");
  root.toggleAttribute("data-writes", !elementByID("my-notes").hidden);
  root.toggleAttribute("data-drafted", notes.length > 0);
  panelObserver.disconnect();
  if (!elementByID("share-notes")) return;
  // The button is hidden without notes, and new text in it would restyle much of the page at each step.
  if (notes.length) elementByID("share-walk").textContent = `Copy the walkthrough (${describeNoteCount(notes)})`;
  drawTimeline(notes);
  drawPlaces(notes[i]?.places ?? []);
  if (!isEditorOpen()) return;
  placeEditor();
  for (const id of ["tabs", "schedule", "view"]) panelObserver.observe(elementByID(id));
  for (const name of noteFields) {
    const field = elementByID(`note-${name}`);
    const value = notes[i]?.[name] ?? "";
    field.readOnly = !canWrite;
    if (field.value !== value) field.value = value;
  }
  elementByID("note-title").placeholder = canWrite
    ? `Title of a note on step ${shownStep()}`
    : "Show one run alone to write on it";
  const rows = notes.map((note, n) => createNoteRow(note, n, n === i));
  fillList(elementByID("note-list"), rows);
  elementByID("note-point").setAttribute("aria-pressed", `${isPointing}`);
  elementByID("note-empty").hidden = notes.length > 0;
  elementByID("note-ways").hidden = notes.length === 0;
  elementByID("note-undo").disabled = undo.length === 0;
  elementByID("note-another").disabled = i < 0;
  elementByID("note-point").disabled = !canWrite;
  drawStorage(notes);
  drawShelf(shelf);
  if (focused?.does && document.activeElement === document.body) focusAction(focused.does, focused.note ?? "");
}

/** Focuses the button of an action, or Undo if that is gone. @type {(action: string, note: string) => void} */
function focusAction(action, note) {
  const same = document.querySelector(`[data-does="${action}"][data-note="${CSS.escape(note)}"]:not(.noted,:disabled)`);
  /** @type {HTMLElement} */ (same ?? elementByID("note-undo")).focus({ preventScroll: true });
}

/** Shows the draft on a page that has just arrived, or whose server is back. */
export function showDraft() {
  if (document.querySelector("#my-notes, main.answer")) offerWayBackToNote();
  if (!elementByID("my-notes")) return;
  const at = `${runQuery()} ${shownStep()}`;
  if (at !== shownAt && chosenIndex === loadDraft().notes.length) chosenIndex = -1;
  if (at !== shownAt) isTyping = false;
  shownAt = at;
  drawEditor();
  if (elementByID("share-notes")) reviewDraft();
}

/** @param {boolean} opens */
function setEditorOpen(opens) {
  openAt = opens ? reportPath() : "";
  isPointing = false;
  remember(openKey, openAt, "sessionStorage");
}

function openEditor() {
  setEditorOpen(true);
  drawEditor();
  elementByID("note-title").focus();
}

function closeEditor() {
  setEditorOpen(false);
  /** @type {HTMLElement | null} */ (document.querySelector("[popovertarget=share]"))?.focus();
}

/** Opens the editor if the address asks for it, and lets it open for a copy of shared notes. */
export function startDraftEditor() {
  listenForWalkControls((note) => {
    chosenIndex = note;
    setEditorOpen(true);
  });
  if (takeFragment("write") && elementByID("my-notes")) openEditor();
}

/** @type {(i: number, by: number) => void} */
function moveNote(i, by) {
  if (!loadDraft().notes[i + by]) return;
  changeNotes((notes) => notes.splice(i + by, 0, ...notes.splice(i, 1)));
  chosenIndex = i + by;
  drawEditor();
  focusAction(by < 0 ? "up" : "down", `${i + by}`);
}

/** @param {string} json of a place */
const togglePlace = (json) =>
  editShownNote((note) => {
    const place = /** @type {Place} */ (JSON.parse(json));
    const all = note.places ?? [];
    const others = all.filter((p) => !isSamePlace(p, place));
    note.places = others.length < all.length ? others : [...all, place];
  });

/**
 * Shows the draft's link in a field, and selects it. It fails if there is no link.
 * @param {string} id of the field
 */
async function selectLink(id) {
  await waitForEngineWithNotice("text");
  const answer = await reviewDraft();
  if (!answer || answer.room < 0) throw new Error("the draft has no link");
  const field = elementByID(id);
  field.value = answer.link;
  field.hidden = false;
  field.select();
  return answer.link;
}

/** @param {string} place the beginning of the IDs of the link's field and its status */
async function copyLink(place) {
  const link = selectLink(`${place}-link`);
  let outcome = "Copied.";
  try {
    await writeClipboard(link);
    forgetCopies();
  } catch {
    outcome = await link.then(() => "The link is selected: press Ctrl+C or ⌘C.", describeStorage);
  }
  elementByID(`${place}-says`).textContent = outcome;
}

async function readDraft() {
  await waitForEngineWithNotice("text");
  const answer = await reviewDraft();
  if (answer && answer.room >= 0) visit(answer.path);
}

/**
 * What each control does, by its data-does or its ID. The argument is its data-note.
 * @type {Record<string, (note: string) => unknown>}
 */
const actions = {
  choose: (i) => {
    chosenIndex = Number(i);
  },
  here: (i) =>
    changeNotes((notes) => {
      chosenIndex = Number(i);
      notes[chosenIndex].at = noteQuery() ?? notes[chosenIndex].at;
    }),
  up: (i) => moveNote(Number(i), -1),
  down: (i) => moveNote(Number(i), 1),
  delete: (i) =>
    changeNotes((notes) => {
      notes.splice(Number(i), 1);
      chosenIndex = -1;
    }),
  point: togglePlace,
  unpoint: togglePlace,
  "note-point": () => {
    isPointing = !isPointing;
  },
  "note-another": () => {
    chosenIndex = loadDraft().notes.length;
    elementByID("note-title").focus();
  },
  "note-undo": () => {
    chosenIndex = -1;
    undoChange();
  },
  "note-read": readDraft,
  "note-copy": () => copyLink("note"),
  "share-walk": () => copyLink("share"),
  write: () => {
    elementByID("share").hidePopover();
    openEditor();
  },
  "note-close": closeEditor,
  reopen: (i) => {
    chosenIndex = -1;
    replaceDraft(loadDraft().shelf[Number(i)]);
  },
  discard: (i) => confirm("Delete this earlier draft for good?") && discardShelvedDraft(Number(i)),
};

addEventListener("click", ({ target }) => {
  const control = target instanceof Element ? target.closest("[data-does],button") : null;
  if (!(control instanceof HTMLElement)) return;
  const name = control.dataset.does ?? control.id;
  if (!Object.hasOwn(actions, name)) return;
  isTyping = false;
  clearLink();
  actions[name](control.dataset.note ?? "");
  if (!["note-read", "note-copy", "share-walk"].includes(name)) afterPress(showDraft); // a link must first be followed
});

function clearLink() {
  for (const place of ["note", "share"]) {
    if (!elementByID(`${place}-link`)) continue;
    elementByID(`${place}-link`).hidden = true;
    elementByID(`${place}-says`).textContent = "";
  }
}

addEventListener("input", ({ target }) => {
  const name = noteFields.find((field) => target === elementByID(`note-${field}`));
  if (!name) return;
  editShownNote((note) => {
    note[name] = elementByID(`note-${name}`).value;
  }, !isTyping);
  isTyping = true;
  clearLink();
  drawEditor();
  clearTimeout(typingTimer);
  setBusy("typing", true);
  typingTimer = setTimeout(() => {
    setBusy("typing", false);
    reviewDraft();
  }, typingPause);
});

addEventListener("submit", ({ target }) => {
  if (target !== elementByID("note-export")) return;
  elementByID("note-export").setAttribute("action", `${reportPath()}/draft/export`);
  elementByID("note-draft").value = JSON.stringify({ notes: loadDraft().notes });
});
addEventListener("keydown", ({ key }) => key === "Escape" && isPointing && elementByID("note-point").click());
addEventListener("focusout", () => {
  isTyping = false;
});
addEventListener("storage", () => afterPress(showDraft));
