// Leads from a walkthrough that is packed in a link to other pages: back to the note that the reader has left, and into
// the editor with a copy of the notes.
import { changeNotes, describeNoteCount, loadDraft, replaceDraft, reportPath, requestReview } from "./drafts.js";
import { createElement, elementByID } from "./elements.js";
import { navigate } from "../navigation/navigation.js";
import { recall, remember, say } from "../base/page.js";

const notesFragment = "#notes=";
const leftNoteKey = "viz.note.left";

/** @type {(note: number) => void} */
let editNote;

/**
 * Shows an address, and takes a class along.
 * @param {string} url
 */
export const visit = (url) => navigate({ url, kind: "page", history: "push" });

const packedNotes = () => /** @type {HTMLInputElement | null} */ (document.querySelector("#turn [name=text]"))?.value;

/** Returns the number of the note that is shown. */
const shownNote = () => Number(elementByID("view").dataset.chapter?.replace("note-", ""));

/** Keeps the note that is shown, and offers the way back to it on the steps and the Report of its bug. */
export function offerWayBackToNote() {
  const text = packedNotes();
  if (elementByID("view").dataset.chapter) {
    const url = `${elementByID("turn").getAttribute("action")}?note=${shownNote()}&text=${text}`;
    return remember(leftNoteKey, text ? { home: reportPath(), note: shownNote(), url } : null, "sessionStorage");
  }
  const left = recall(leftNoteKey, "sessionStorage");
  if (!left || elementByID("to-note")) return;
  const attributes = { id: "to-note", class: "away", href: left.url, "aria-keyshortcuts": "w" };
  const link = createElement("a", attributes, `↩ Back to note ${left.note}`);
  if (left.home === reportPath()) elementByID("verdict")?.before(link);
  else if (location.pathname === `${left.home}/about`) document.querySelector(".opening > div")?.append(link);
}

/**
 * Makes the notes of the link the draft, or adds them to it.
 * @param {boolean} adds
 */
async function copyNotes(adds, text = packedNotes() ?? "", shown = shownNote() - 1) {
  try {
    const before = adds ? loadDraft().notes.length : 0;
    const answer = await requestReview({ text });
    if (adds) changeNotes((notes) => notes.push(...answer.notes));
    else replaceDraft(answer.notes);
    remember(leftNoteKey, null, "sessionStorage");
    editNote(before + shown);
    visit(answer.stops[shown].href);
  } catch (error) {
    say(`No copy was made. ${/** @type {Error} */ (error).message}`);
  }
}

/** Opens the shown notes in the editor. It asks first if that would replace another draft. */
async function editCopy() {
  const { notes } = loadDraft();
  const own = notes.length ? await requestReview({ draft: JSON.stringify({ notes }) }).catch(() => null) : null;
  if (!notes.length || own?.text === packedNotes()) return copyNotes(false);
  elementByID("copy-count").textContent = describeNoteCount(notes);
  /** @type {HTMLDialogElement | null} */ (document.querySelector("#copy-question"))?.showModal();
}

/** @param {(note: number) => void} edit opens the editor at a note */
export function listenForCopyRequests(edit) {
  editNote = edit;
  // Saved notes that are too long for a link come behind a #. An earlier draft goes on the shelf.
  if (location.hash.startsWith(notesFragment) && elementByID("my-notes")) {
    const text = location.hash.slice(notesFragment.length);
    history.replaceState(history.state, "", location.pathname + location.search);
    copyNotes(false, text, 0);
  }
  addEventListener("click", ({ target }) => {
    const button = target instanceof Element ? target.closest("button") : null;
    if (button?.id === "edit-copy") editCopy();
    else if (button?.id === "copy-add" || button?.id === "copy-replace") copyNotes(button.id === "copy-add");
  });
}
