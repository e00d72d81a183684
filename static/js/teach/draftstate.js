// The state of the editor of a walkthrough: whether it is open, which note it edits, and what the server has said about
// the draft. drafts.js stores the notes themselves.
import { changeNotes, loadDraft, reportPath, requestReview, runForm } from "./drafts.js";
import { elementByID } from "./elements.js";
import { recall, remember, root } from "../base/page.js";
import { afterPress } from "../base/press.js";

/** @import { Note, Place, Review, Stop } from "./drafts.js" */

export const noteFields = /** @type {const} */ (["title", "text"]);
const openKey = "viz.editor.open";

export const editor = {
  chosenIndex: -1, // the position of the note that the reader has chosen, or the number of notes for a new one
  isPointing: false, // a click on a place of the diagram adds it to the note
};

export const review = {
  /** The answer about the current draft, once it has arrived. @type {Review | null} */
  answer: null,
  error: "",
  /** Where the notes lie, by their `at`, relative to reviewedRun. @type {Map<string, Stop>} */
  stops: new Map(),
};

/** The note that the reader has emptied last. New words on its step take its position. */
let emptied = { at: "", index: 0 };

let lastQuestion = "";
let reviewedRun = "";

const isStudent = "at" in root.dataset && !("presents" in root.dataset);

/** The path of the report on which the editor is open. For a student it is closed at first. @type {string} */
let openAt = isStudent ? "" : recall(openKey, "sessionStorage");

export const isEditorOpen = () => openAt === reportPath();

/** @param {boolean} opens */
export function setEditorOpen(opens) {
  openAt = opens ? reportPath() : "";
  editor.isPointing = false;
  remember(openKey, openAt, "sessionStorage");
}

/** Returns the query of the step for a note, with the events from the page's form. */
export function noteQuery() {
  const events = runForm()?.querySelector("[name=e]")?.getAttribute("value");
  return elementByID("share-notes")?.dataset.at?.replace("&e=", () => `&e=${events}`);
}

export const shownStep = () => Number(elementByID("view").dataset.step);

/** Returns the query of the page's run, without the step. */
export function runQuery() {
  const fields = [...(runForm()?.querySelectorAll("input") ?? [])].filter((field) => field.name !== "k");
  return fields.map((field) => `${field.name}=${field.value}`).join("&");
}

/**
 * Returns the step of a note, if it is known to lie on the run that is shown.
 * @param {Note} note
 */
export function stepOnRun(note) {
  const stop = review.stops.get(note.at);
  return stop?.isOnRun && reviewedRun === runQuery() ? stop.step : undefined;
}

/** @param {Note} note */
export const isOnShownStep = (note) => note.at === noteQuery() || stepOnRun(note) === shownStep();

/**
 * Returns the position of the note in the editor, or -1 for a new one.
 * @param {Note[]} notes
 */
export function editedIndex(notes) {
  if (editor.chosenIndex === notes.length) return -1;
  const chosen = notes[editor.chosenIndex];
  return chosen && isOnShownStep(chosen) ? editor.chosenIndex : notes.findIndex(isOnShownStep);
}

/**
 * Edits the note of this step. A new one goes before the notes on later steps of the run, and an empty one is removed.
 * @param {(note: Note) => void} edit
 * @param {boolean} isNewStep of Undo
 */
export function editShownNote(edit, isNewStep = true) {
  const at = noteQuery();
  if (at === undefined) return;
  changeNotes((notes) => {
    editor.chosenIndex = editedIndex(notes);
    if (editor.chosenIndex < 0) {
      const later = notes.findIndex((note) => (stepOnRun(note) ?? -1) > shownStep());
      editor.chosenIndex = later < 0 ? notes.length : later;
      if (emptied.at === at) editor.chosenIndex = Math.min(emptied.index, notes.length);
      emptied.at = "";
      notes.splice(editor.chosenIndex, 0, { title: "", text: "", at });
    }
    const note = notes[editor.chosenIndex];
    edit(note);
    if (note.title || note.text || note.places?.length) return;
    emptied = { at, index: editor.chosenIndex };
    notes.splice(editor.chosenIndex, 1);
    editor.chosenIndex = notes.length;
  }, isNewStep);
}

/**
 * Has the server pack the draft, unless it has done so. Resolves to null if there is no link.
 * @param {() => void} redraw is called after a new answer
 * @returns {Promise<Review | null>}
 */
export async function reviewDraft(redraw) {
  const { notes } = loadDraft();
  const fields = { draft: JSON.stringify({ notes }), at: runQuery() };
  const question = fields.draft + fields.at;
  if (!notes.length) return null;
  if (question === lastQuestion && review.answer) return review.answer;
  lastQuestion = question;
  review.answer = null;
  const answer = await requestReview(fields).catch((/** @type {Error} */ error) => error);
  if (lastQuestion !== question) return reviewDraft(redraw); // the draft or the run has changed meanwhile
  if (answer instanceof Error) {
    review.error = answer.message;
  } else {
    review.error = "";
    review.answer = answer;
    reviewedRun = fields.at;
    review.stops = new Map(notes.map((note, i) => [note.at, answer.stops[i]]));
  }
  afterPress(redraw);
  return review.answer;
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
export const isSamePlace = (a, b) => a.node === b.node && keyOf(a) === keyOf(b);
