// Ways between a walkthrough in a link and the other pages: back to the note that the reader has
// left, into a copy of the notes, and with a class to any walkthrough.
import {
  changeNotes,
  describeNoteCount,
  reportsWithDrafts,
  createElement,
  reportPath,
  loadDraft,
  elementByID,
  replaceDraft,
  requestReview,
} from "./drafts.js";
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

/** @param {string} at the path of a report that has a draft */
function createDraftButton(at) {
  const { notes } = loadDraft(at);
  const title = notes[0].title || at.split("/").pop();
  const label = `${title} (${describeNoteCount(notes)})`;
  return createElement("button", { type: "button", class: "btn", "data-home": at }, label);
}

function listDrafts() {
  elementByID("course-drafts")?.replaceChildren(...reportsWithDrafts().map(createDraftButton));
}

/**
 * Returns the path of a draft's walkthrough.
 * @param {string} at the path of its report
 */
async function draftPath(at) {
  const answer = await requestReview({ draft: JSON.stringify({ notes: loadDraft(at).notes }) }, at);
  if (answer.room < 0) throw new Error("This walkthrough is too long for a link.");
  return answer.path;
}

/**
 * Returns the path on this server to which a pasted link leads.
 * @param {HTMLFormElement} form
 */
async function pastedPath(form) {
  const link = form.querySelector("input")?.value ?? "";
  const answer = await fetch(`${reportPath().replace(/\/s\/[^/]+$/, "")}/open?${new URLSearchParams({ link })}`);
  const { pathname, search } = new URL(answer.url);
  // A short link with a title has a page of its own, which leads on.
  let path = pathname + search;
  if (pathname.includes("/l/")) {
    const href = (await answer.text()).match(/href="([^"]*\/s\/[^"]*)"/)?.[1] ?? "";
    path = href.replaceAll("&amp;", "&");
  }
  if (!answer.ok || !path || !/\/s\/[^/?]+(\/(walk|challenge)\/[^?]+)?(\?|$)/.test(path)) {
    throw new Error("This is no whole link of a walkthrough or a step.");
  }
  return path;
}

/** @param {Promise<string>} path */
async function leadClassTo(path) {
  elementByID("course-says").textContent = "";
  try {
    visit(await path);
  } catch (error) {
    elementByID("course-says").textContent = /** @type {Error} */ (error).message;
  }
}

/** @param {(note: number) => void} edit opens the editor at a note */
export function listenForWalkControls(edit) {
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
    else if (button?.dataset.home) leadClassTo(draftPath(button.dataset.home));
    else if (button?.getAttribute("popovertarget") === "course") listDrafts();
  });
  addEventListener("submit", (e) => {
    if (!(e.target instanceof HTMLFormElement) || e.target.id !== "course-link") return;
    e.preventDefault();
    leadClassTo(pastedPath(e.target));
  });
}
