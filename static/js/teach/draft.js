// Handles the inputs of the editor of a walkthrough, which edits the note on the step that is shown. Each key is saved
// at once, so leaving a step loses nothing.
import { setBusy } from "../base/busy.js";
import { listenForClassWalks } from "./classwalks.js";
import { forgetCopies, writeClipboard } from "../run/copy.js";
import { changeNotes, discardShelvedDraft, loadDraft, replaceDraft, reportPath, undoChange } from "./drafts.js";
import {
  editor,
  editShownNote,
  isSamePlace,
  noteFields,
  noteQuery,
  reviewDraft,
  runQuery,
  setEditorOpen,
  shownStep,
} from "./draftstate.js";
import { describeStorage, drawEditor, focusAction } from "./draftview.js";
import { elementByID } from "./elements.js";
import { takeFragment } from "../navigation/history.js";
import { waitForEngineWithNotice } from "../navigation/prerendered.js";
import { afterPress } from "../base/press.js";
import { listenForCopyRequests, offerWayBackToNote, visit } from "./walks.js";

/** @import { Place } from "./drafts.js" */

const typingPause = 300; // milliseconds

let typingTimer = 0;
let isTyping = false; // further keys belong to the same step of Undo
let shownAt = ""; // the run and the step at which the editor was last shown

/** Shows the draft on a page that has just arrived, or whose server is back. */
export function showDraft() {
  if (document.querySelector("#my-notes, main.answer")) offerWayBackToNote();
  if (!elementByID("my-notes")) return;
  const at = `${runQuery()} ${shownStep()}`;
  if (at !== shownAt) {
    if (editor.chosenIndex === loadDraft().notes.length) editor.chosenIndex = -1;
    isTyping = false;
    shownAt = at;
  }
  drawEditor();
  if (elementByID("share-notes")) reviewDraft(drawEditor);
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
  listenForCopyRequests((note) => {
    editor.chosenIndex = note;
    setEditorOpen(true);
  });
  listenForClassWalks();
  if (takeFragment("write") && elementByID("my-notes")) openEditor();
}

/** @type {(i: number, by: number) => void} */
function moveNote(i, by) {
  if (!loadDraft().notes[i + by]) return;
  changeNotes((notes) => notes.splice(i + by, 0, ...notes.splice(i, 1)));
  editor.chosenIndex = i + by;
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
  const answer = await reviewDraft(drawEditor);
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
  const answer = await reviewDraft(drawEditor);
  if (answer && answer.room >= 0) visit(answer.path);
}

/**
 * What each control does, by its data-does or its ID. The argument is its data-note.
 * @type {Record<string, (note: string) => unknown>}
 */
const actions = {
  choose: (i) => {
    editor.chosenIndex = Number(i);
  },
  here: (i) =>
    changeNotes((notes) => {
      editor.chosenIndex = Number(i);
      notes[editor.chosenIndex].at = noteQuery() ?? notes[editor.chosenIndex].at;
    }),
  up: (i) => moveNote(Number(i), -1),
  down: (i) => moveNote(Number(i), 1),
  delete: (i) =>
    changeNotes((notes) => {
      notes.splice(Number(i), 1);
      editor.chosenIndex = -1;
    }),
  point: togglePlace,
  unpoint: togglePlace,
  "note-point": () => {
    editor.isPointing = !editor.isPointing;
  },
  "note-another": () => {
    editor.chosenIndex = loadDraft().notes.length;
    elementByID("note-title").focus();
  },
  "note-undo": () => {
    editor.chosenIndex = -1;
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
    editor.chosenIndex = -1;
    replaceDraft(loadDraft().shelf[Number(i)]);
  },
  discard: (i) => confirm("Delete this earlier draft for good?") && discardShelvedDraft(Number(i)),
};

addEventListener("click", ({ target, detail }) => {
  const control = target instanceof Element ? target.closest("[data-does],button") : null;
  if (!(control instanceof HTMLElement)) return;
  const name = control.dataset.does ?? control.id;
  if (!Object.hasOwn(actions, name)) return;
  if (name === "delete" && detail > 1) return; // the next note has moved under the pointer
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
    reviewDraft(drawEditor);
  }, typingPause);
});

addEventListener("submit", ({ target }) => {
  if (target !== elementByID("note-export")) return;
  elementByID("note-export").setAttribute("action", `${reportPath()}/draft/export`);
  elementByID("note-draft").value = JSON.stringify({ notes: loadDraft().notes });
});
addEventListener("keydown", ({ key }) => key === "Escape" && editor.isPointing && elementByID("note-point").click());
addEventListener("focusout", () => {
  isTyping = false;
});
addEventListener("storage", () => afterPress(showDraft));
