// Draws the editor of a walkthrough, and the marks of its notes on the timeline and in the diagram.
import { describeNoteCount, isDraftSaved, loadDraft } from "./drafts.js";
import { createElement, elementByID } from "./elements.js";
import { root } from "../base/page.js";
import { timelinePositionOf } from "../base/timeline.js";
import {
  editedIndex,
  editor,
  isEditorOpen,
  isOnShownStep,
  isSamePlace,
  noteFields,
  noteQuery,
  review,
  shownStep,
  stepOnRun,
} from "./draftstate.js";

/** @import { Note, Place, Stop } from "./drafts.js" */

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
  const stop = review.stops.get(note.at);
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
    const stop = review.stops.get(notes[i].at);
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
    if (!isShown || !editor.isPointing) continue;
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
export function describeStorage() {
  const kept = isDraftSaved()
    ? "The draft is saved in this browser."
    : "This browser cannot save the draft: copy its link, or save it as a file.";
  if (review.error || !review.answer) return `${kept} ${review.error}`;
  const advice = review.answer.room < 0 ? ": shorten it, or save it as a file" : "";
  return `${kept} It takes ${review.answer.percent}% of what a link holds${advice}.`;
}

/** @param {Note[]} notes */
function drawStorage(notes) {
  const awaitsReview = notes.length > 0 && !review.answer && !review.error;
  if (awaitsReview && elementByID("note-room").textContent) return; // the old text stays until the answer
  const isTooLong = (review.answer?.room ?? 0) < 0;
  elementByID("note-room").textContent = notes.length ? describeStorage() : "";
  elementByID("note-room").classList.toggle("x", !!review.error || !isDraftSaved() || isTooLong);
  elementByID("note-meter").hidden = !notes.length || !review.answer;
  elementByID("note-meter").setAttribute("value", `${review.answer?.percent ?? 0}`);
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

export function drawEditor() {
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
  elementByID("note-point").setAttribute("aria-pressed", `${editor.isPointing}`);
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
export function focusAction(action, note) {
  const same = document.querySelector(`[data-does="${action}"][data-note="${CSS.escape(note)}"]:not(.noted,:disabled)`);
  /** @type {HTMLElement} */ (same ?? elementByID("note-undo")).focus({ preventScroll: true });
}
