// The draft of a walkthrough: this browser keeps it, and the server packs it into a link.
import { whileBusy } from "../base/busy.js";
import { withBrowserOrigin } from "../base/origin.js";
import { waitForEngine } from "../navigation/prerendered.js";

/**
 * @typedef {{node: string, title: string, key?: string}} Place
 * @typedef {{title: string, text: string, at: string, places?: Place[]}} Note
 * @typedef {{step: number, version: string, href: string, isOnRun: boolean}} Stop
 *
 * @typedef {object} Review What the server says about a draft.
 * @property {Note[]} notes
 * @property {Stop[]} stops where each note is
 * @property {string} text the packed notes
 * @property {string} path of the walkthrough
 * @property {string} link
 * @property {number} room what is left of a link's capacity; negative if the draft is too long
 * @property {number} percent of a link's capacity that the draft takes
 *
 * @typedef {object} Draft
 * @property {Note[]} notes
 * @property {Note[][]} undo the earlier versions of the notes
 * @property {Note[][]} shelf the drafts that this one has replaced
 */

const maxUndo = 30;
const storagePrefix = "viz.draft.";

/** @param {Note[]} notes */
export const describeNoteCount = (notes) => `${notes.length} ${notes.length === 1 ? "note" : "notes"}`;

/** Returns the form that has the address of the page's step. */
export const runForm = () => /** @type {HTMLFormElement | null} */ (document.querySelector("form#run"));

/** Returns the path of the page's report or file. */
export const reportPath = () =>
  runForm()
    ?.getAttribute("action")
    ?.match(/^.*\/s\/[^/]+/)?.[0] ?? "";
const storageKey = (at = reportPath()) => storagePrefix + at;

/** The drafts that the browser's storage has refused. @type {Map<string, Draft>} */
const unsavedDrafts = new Map();

export const isDraftSaved = () => !unsavedDrafts.has(storageKey());

/**
 * Reads the draft anew each time, since another window may have changed it.
 * @param {string} at the path of its report
 * @returns {Draft}
 */
export function loadDraft(at = reportPath()) {
  try {
    const {
      notes,
      undo,
      shelf = [],
    } = unsavedDrafts.get(storageKey(at)) ?? JSON.parse(localStorage.getItem(storageKey(at)) ?? "");
    if (Array.isArray(notes) && Array.isArray(undo)) return { notes, undo, shelf };
  } catch {
    // There is no draft yet.
  }
  return { notes: [], undo: [], shelf: [] };
}

/** Returns the paths of the reports and files on which this browser has a draft. */
export function reportsWithDrafts() {
  const keys = new Set(unsavedDrafts.keys());
  try {
    for (const name of Object.keys(localStorage)) keys.add(name);
  } catch {
    // This browser stores nothing.
  }
  const reports = storageKey(reportPath().replace(/[^/]+$/, ""));
  return [...keys]
    .filter((name) => name.startsWith(reports))
    .map((name) => name.slice(storagePrefix.length))
    .filter((at) => loadDraft(at).notes.length)
    .sort();
}

/** @param {Draft} draft */
function storeDraft(draft) {
  // If the storage is full, the notes matter more than the history for Undo.
  for (const undo of [draft.undo, draft.undo.slice(-1), []]) {
    try {
      localStorage.setItem(storageKey(), JSON.stringify({ ...draft, undo }));
      unsavedDrafts.delete(storageKey());
      return;
    } catch {
      unsavedDrafts.set(storageKey(), draft);
    }
  }
}

/**
 * Changes the notes.
 * @param {(notes: Note[]) => void} edit
 * @param {boolean} isNewStep false if Undo takes it back together with the change before
 */
export function changeNotes(edit, isNewStep = true) {
  const { notes, undo, shelf } = loadDraft();
  if (isNewStep) undo.push(structuredClone(notes));
  edit(notes);
  storeDraft({ notes, undo: undo.slice(-maxUndo), shelf });
}

export function undoChange() {
  const { notes, undo, shelf } = loadDraft();
  storeDraft({ notes: undo.pop() ?? notes, undo, shelf });
}

/**
 * Replaces the draft with other notes, and puts the old draft on the shelf. This clears Undo, since undoing it would
 * lose the new notes.
 * @param {Note[]} others
 */
export function replaceDraft(others) {
  const { notes, shelf } = loadDraft();
  const text = JSON.stringify(others);
  if (JSON.stringify(notes) === text) return;
  storeDraft({
    notes: others,
    undo: [],
    shelf: [notes, ...shelf].filter((kept) => kept.length && JSON.stringify(kept) !== text),
  });
}

/**
 * Deletes a draft from the shelf.
 * @param {number} i
 */
export function discardShelvedDraft(i) {
  const draft = loadDraft();
  storeDraft({ ...draft, shelf: draft.shelf.filter((_, n) => n !== i) });
}

/**
 * Asks the server about a draft. The error has a sentence for the reader.
 * @param {Record<string, string>} fields
 * @param {string} at the path of its report
 * @returns {Promise<Review>}
 */
export async function requestReview(fields, at = reportPath()) {
  await waitForEngine(); // on a static site, a reader may write while the engine still loads
  const request = fetch(`${at}/draft`, { method: "POST", body: new URLSearchParams(fields) });
  const answer = await whileBusy(request).catch(() => null);
  const value = answer && (await whileBusy(answer.json()).catch(() => null));
  if (answer?.ok && value) return { ...value, link: withBrowserOrigin(value.link) };
  throw new Error(value?.error ?? "The server does not answer, so there is no link for now.");
}
