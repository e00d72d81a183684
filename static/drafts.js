// The draft of a walkthrough: this browser keeps it, and the server packs it into a link.

/**
 * @typedef {{node: string, title: string, key?: string}} Place
 * @typedef {{title: string, text: string, at: string, places?: Place[]}} Note
 * @typedef {{step: number, version: string, href: string, isOnRun: boolean}} Stop
 * @typedef {{notes: Note[], stops: Stop[], path: string, link: string, room: number}} Review
 * @typedef {{notes: Note[], undo: Note[][]}} Draft
 */

const maxUndo = 30;

/** Returns the form that has the address of the page's step. */
export const runForm = () => /** @type {HTMLFormElement | null} */ (document.querySelector("form#run"));

/** Returns the path of the page's report or file. */
export const home = () => runForm()?.getAttribute("action")?.match(/^.*\/s\/[^/]+/)?.[0] ?? "";
const key = () => `viz.draft.${home()}`;

/** The drafts that the browser's storage has refused. @type {Map<string, Draft>} */
const unsaved = new Map();

export const isSaved = () => !unsaved.has(key());

/**
 * Reads the draft anew each time, since another window may have changed it.
 * @returns {Draft}
 */
export function load() {
  try {
    const { notes, undo } = unsaved.get(key()) ?? JSON.parse(localStorage.getItem(key()) ?? "");
    if (Array.isArray(notes) && Array.isArray(undo)) return { notes, undo };
  } catch {
    // There is no draft yet.
  }
  return { notes: [], undo: [] };
}

/** @param {Draft} draft */
function store(draft) {
  for (const undo of [draft.undo, draft.undo.slice(-1), []]) { // the notes matter more than their past
    try {
      localStorage.setItem(key(), JSON.stringify({ notes: draft.notes, undo }));
      return void unsaved.delete(key());
    } catch {
      unsaved.set(key(), draft);
    }
  }
}

/**
 * Changes the notes.
 * @param {(notes: Note[]) => void} edit
 * @param {boolean} isNewStep false if Undo takes it back together with the change before
 */
export function change(edit, isNewStep = true) {
  const { notes, undo } = load();
  if (isNewStep) undo.push(structuredClone(notes));
  edit(notes);
  store({ notes, undo: undo.slice(-maxUndo) });
}

export function takeBack() {
  const { notes, undo } = load();
  store({ notes: undo.pop() ?? notes, undo });
}

/**
 * Asks the server about a draft. The error has a sentence for the reader.
 * @param {Record<string, string>} fields
 * @returns {Promise<Review>}
 */
export async function review(fields) {
  const answer = await fetch(`${home()}/draft`, { method: "POST", body: new URLSearchParams(fields) }).catch(() => null);
  const value = await answer?.json().catch(() => null);
  if (answer?.ok && value) return value;
  throw new Error(value?.error ?? "The server does not answer, so there is no link for now.");
}
