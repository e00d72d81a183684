// The editor of a walkthrough: it edits the note on the step that is shown, and lists all notes of
// the draft. Each key is saved at once, so leaving a step loses nothing.
import { setBusy } from "../base/busy.js";
import { forgetCopies, writeClipboard } from "../run/copy.js";
import {
  change,
  countOf,
  discard,
  element,
  home,
  isSaved,
  load,
  part,
  replace,
  review,
  runForm,
  takeBack,
} from "./drafts.js";
import { takeFragment } from "../navigation/history.js";
import { awaitEngineFor } from "../navigation/prerendered.js";
import { recall, remember, root } from "../base/page.js";
import { afterPress } from "../base/press.js";
import { offerWayBack, visit, watchWalks } from "./walks.js";
import { positionOf } from "../base/timeline.js";

/** @import { Note, Place, Review, Stop } from "./drafts.js" */

const typingPause = 300; // milliseconds
const openKey = "viz.editor.open";

/** Returns the query of the step for a note, with the events from the page's form. */
const here = () =>
  part("share-notes")?.dataset.at?.replace(
    "&e=",
    () => `&e=${runForm()?.querySelector("[name=e]")?.getAttribute("value")}`,
  );
const step = () => Number(part("view").dataset.step);

/** Where the notes are, by their `at`, seen from the run that was asked about. @type {Map<string, Stop>} */
let stops = new Map();
/** @type {Review | null} */
let reviewed = null;
let asked = "";
let seenRun = "";
let problem = "";
let timer = 0;
let chosen = -1; // the position of the note that the reader has chosen, or the end for a new one
/** The path of the report on which the editor is open. Who joins a class begins without it. @type {string} */
let openAt = "at" in root.dataset && !("presents" in root.dataset) ? "" : recall(openKey, "sessionStorage");
const isOpen = () => openAt === home();
let isTyping = false;
let isPointing = false;
let shownAt = "";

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

/**
 * Has the server pack the draft, unless it has done so. Resolves to null if there is no link.
 * @returns {Promise<Review | null>}
 */
async function refresh() {
  const { notes } = load();
  const fields = { draft: JSON.stringify({ notes }), at: run() };
  const question = fields.draft + fields.at;
  if (!notes.length || (question === asked && reviewed)) return notes.length ? reviewed : null;
  [asked, reviewed] = [question, null];
  const answer = await review(fields).catch((/** @type {Error} */ error) => error);
  if (asked !== question) return refresh(); // the draft or the run has changed meanwhile
  problem = answer instanceof Error ? answer.message : "";
  if (!(answer instanceof Error)) {
    [reviewed, seenRun, stops] = [answer, fields.at, new Map(notes.map((note, i) => [note.at, answer.stops[i]]))];
  }
  afterPress(draw);
  return reviewed;
}

/**
 * @param {Note} note
 * @param {number} i
 * @param {boolean} isCurrent
 */
function row(note, i, isCurrent) {
  const stop = stops.get(note.at);
  const title = note.title || note.text || "(no title)";
  /** @type {(action: string, sign: string, label: string) => HTMLElement} */
  const button = (action, sign, label) =>
    element(
      "button",
      { type: "button", "data-note": `${i}`, "data-does": action, title: label, "aria-label": `${label}: ${title}` },
      sign,
    );
  const link = element(
    "a",
    {
      "data-note": `${i}`,
      "data-does": "choose",
      ...(stop && { href: stop.href }),
      ...(isCurrent && { "aria-current": "true" }),
    },
    element("b", {}, `${i + 1}`),
    element("bdi", {}, title),
    element("small", {}, stop ? `step ${stop.step}${stop.version && ` · ${stop.version}`}` : ""),
  );
  const move = button("here", "move", "Move here, to this step");
  move.toggleAttribute("disabled", isHere(note) || here() === undefined);
  return element(
    "li",
    {},
    link,
    move,
    button("up", "↑", "Earlier"),
    button("down", "↓", "Later"),
    button("delete", "✕", "Delete"),
  );
}

/**
 * Gives a list its items. An unchanged list stays, and so does the focus in it.
 * @param {Element | null} list
 * @param {HTMLElement[]} items
 */
function fill(list, items) {
  if (list?.children.length !== items.length || items.some((item, i) => !item.isEqualNode(list.children[i]))) {
    list?.replaceChildren(...items);
  }
}

/** @param {Note[]} notes */
function drawTimeline(notes) {
  const slider = part("slider");
  const steps = notes.map(stepOnRun);
  for (const old of document.querySelectorAll(".noted")) old.remove();
  for (const at of new Set(slider ? steps : [])) {
    const i = steps.indexOf(at);
    const stop = stops.get(notes[i].at);
    if (at === undefined || !stop) continue;
    const mark = element(
      "a",
      {
        class: "noted",
        href: stop.href,
        "data-note": `${i}`,
        "data-does": "choose",
        title: notes[i].title,
        "aria-label": `note ${i + 1}: ${notes[i].title}`,
      },
      `${i + 1}`,
    );
    mark.style.left = `${100 * positionOf(at)}%`;
    slider.after(mark);
  }
}

/**
 * Returns the key of a place. In a draft of 0.5 the title stands for it.
 * @param {Place} place
 */
const keyOf = (place) =>
  place.key ?? (home().includes("/s/file-") ? place.title : place.title.toLowerCase().replaceAll(" ", "-"));

/** @type {(a: Place, b: Place) => boolean} */
const isSame = (a, b) => a.node === b.node && keyOf(a) === keyOf(b);

/** @param {Place[]} places */
function drawPlaces(places) {
  const isShown = !part("my-notes").hidden && here() !== undefined;
  for (const old of document.querySelectorAll(".pointer")) old.remove();
  for (const box of document.querySelectorAll("#view .stage .place")) {
    const node = box.closest("[data-node]");
    const place = {
      node: node?.getAttribute("data-node") ?? "",
      title: (box.closest(".column") ?? box).querySelector(".caption>*")?.textContent ?? "",
      key: box.getAttribute("data-place") ?? "",
    };
    const isChosen = places.some((p) => isSame(p, place));
    box.classList.toggle("pointed", isShown && isChosen);
    const label = `${node?.getAttribute("aria-label")}: ${place.title}`;
    if (isShown && isPointing) {
      box.append(
        element("button", {
          type: "button",
          class: "pointer",
          "data-does": "point",
          "data-note": JSON.stringify(place),
          "aria-pressed": `${isChosen}`,
          "aria-label": label,
        }),
      );
    }
  }
  fill(
    part("note-places"),
    places.map((place) => {
      const label = `${document.querySelector(`[data-node="${CSS.escape(place.node)}"]`)?.getAttribute("aria-label") ?? place.node}: ${place.title}`;
      return element(
        "li",
        {},
        element(
          "button",
          {
            type: "button",
            "data-does": "unpoint",
            "data-note": JSON.stringify(place),
            "aria-label": `Remove ${label}`,
          },
          `${label} ✕`,
        ),
      );
    }),
  );
}

function roomSentence() {
  const kept = isSaved()
    ? "The draft is saved in this browser."
    : "This browser cannot save the draft: copy its link, or save it as a file.";
  if (problem || !reviewed) return `${kept} ${problem}`;
  return `${kept} It takes ${reviewed.percent}% of what a link holds${reviewed.room < 0 ? ": shorten it, or save it as a file" : ""}.`;
}

/** @param {Note[]} notes */
function drawRoom(notes) {
  if (!reviewed && !problem && notes.length && part("note-room").textContent) return; // it stays until the answer
  const isTooLong = (reviewed?.room ?? 0) < 0;
  part("note-room").textContent = notes.length ? roomSentence() : "";
  part("note-room").classList.toggle("x", !!problem || !isSaved() || isTooLong);
  part("note-meter").hidden = !notes.length || !reviewed;
  part("note-meter").setAttribute("value", `${reviewed?.percent ?? 0}`);
  part("note-read").disabled = part("note-copy").disabled = isTooLong;
}

/** @param {Note[][]} shelf */
function drawShelf(shelf) {
  part("note-shelf").hidden = !shelf.length;
  fill(
    part("note-shelf").lastElementChild,
    shelf.map((notes, i) => {
      const name = `${notes[0].title || "(no title)"}, ${countOf(notes)}`;
      return element(
        "li",
        {},
        element("bdi", {}, name),
        element(
          "button",
          { type: "button", "data-does": "reopen", "data-note": `${i}`, "aria-label": `Open ${name}` },
          "Open",
        ),
        element(
          "button",
          { type: "button", "data-does": "discard", "data-note": `${i}`, "aria-label": `Delete ${name}` },
          "✕",
        ),
      );
    }),
  );
}

/** Puts the editor over the tabs of the panel, or into the margin that a narrow window has above the timeline. */
function dock() {
  if (!part("tabs")) return; // a chapter has taken the place of the step
  const { top, width, height } = part("tabs").getBoundingClientRect();
  const bottom = part("schedule").getBoundingClientRect().top;
  for (const [name, pixels] of Object.entries({ top, width, height, bottom })) {
    part("my-notes").style.setProperty(`--dock-${name}`, `${pixels}px`);
  }
}
const docking = new ResizeObserver(dock);

function draw() {
  const { notes, undo, shelf } = load();
  const i = current(notes);
  const focused = /** @type {HTMLElement | null} */ (document.activeElement)?.dataset;
  const canWrite = here() !== undefined;
  part("my-notes").hidden = !isOpen() || !part("share-notes");
  root.toggleAttribute("data-writes", !part("my-notes").hidden);
  root.toggleAttribute("data-drafted", notes.length > 0);
  docking.disconnect();
  if (!part("share-notes")) return;
  // The button is hidden without notes, and new text in it would restyle much of the page at each step.
  if (notes.length) part("share-walk").textContent = `Copy the walkthrough (${countOf(notes)})`;
  drawTimeline(notes);
  drawPlaces(notes[i]?.places ?? []);
  if (!isOpen()) return;
  dock();
  for (const id of ["tabs", "schedule", "view"]) docking.observe(part(id));
  for (const name of /** @type {const} */ (["title", "text"])) {
    const field = part(`note-${name}`);
    const value = notes[i]?.[name] ?? "";
    field.readOnly = !canWrite;
    if (field.value !== value) field.value = value;
  }
  part("note-title").placeholder = canWrite ? `Title of a note on step ${step()}` : "Show one run alone to write on it";
  fill(
    part("note-list"),
    notes.map((note, n) => row(note, n, n === i)),
  );
  part("note-point").setAttribute("aria-pressed", `${isPointing}`);
  [part("note-empty").hidden, part("note-ways").hidden] = [notes.length > 0, !notes.length];
  [part("note-undo").disabled, part("note-another").disabled, part("note-point").disabled] = [
    !undo.length,
    i < 0,
    !canWrite,
  ];
  drawRoom(notes);
  drawShelf(shelf);
  if (focused?.does && document.activeElement === document.body) refocus(focused.does, focused.note ?? "");
}

/** @type {(action: string, note: string) => void} */
function refocus(action, note) {
  const same = document.querySelector(`[data-does="${action}"][data-note="${CSS.escape(note)}"]:not(.noted,:disabled)`);
  /** @type {HTMLElement} */ (same ?? part("note-undo")).focus({ preventScroll: true });
}

/** Shows the draft on a page that has just arrived, or whose server is back. */
export function showDraft() {
  if (document.querySelector("#my-notes, main.answer")) offerWayBack();
  if (!part("my-notes")) return;
  const at = `${run()} ${step()}`;
  if (at !== shownAt && chosen === load().notes.length) chosen = -1;
  [isTyping, shownAt] = [isTyping && at === shownAt, at];
  draw();
  if (part("share-notes")) refresh();
}

/** @param {boolean} opens */
function setOpen(opens) {
  [openAt, isPointing] = [opens ? home() : "", false];
  remember(openKey, openAt, "sessionStorage");
}

function openEditor() {
  setOpen(true);
  draw();
  part("note-title").focus();
}

function closeEditor() {
  setOpen(false);
  /** @type {HTMLElement | null} */ (document.querySelector("[popovertarget=share]"))?.focus();
}

/** Opens the editor if the address asks for it, and lets it open for a copy of shared notes. */
export function drafting() {
  watchWalks((note) => {
    chosen = note;
    setOpen(true);
  });
  if (takeFragment("write") && part("my-notes")) openEditor();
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
const togglePlace = (json) =>
  editHere((note) => {
    const place = /** @type {Place} */ (JSON.parse(json));
    const all = note.places ?? [];
    const others = all.filter((p) => !isSame(p, place));
    note.places = others.length < all.length ? others : [...all, place];
  });

/**
 * Shows the draft's link in a field, and selects it. It fails if there is no link.
 * @param {string} id of the field
 */
async function selectLink(id) {
  await awaitEngineFor("text");
  const answer = await refresh();
  if (!answer || answer.room < 0) throw new Error("the draft has no link");
  const field = part(id);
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
    outcome = await link.then(() => "The link is selected: press Ctrl+C or ⌘C.", roomSentence);
  }
  part(`${place}-says`).textContent = outcome;
}

async function readDraft() {
  await awaitEngineFor("text");
  const answer = await refresh();
  if (answer && answer.room >= 0) visit(answer.path);
}

/** @type {Record<string, (note: string) => unknown>} */
const actions = {
  choose: (i) => {
    chosen = Number(i);
  },
  here: (i) =>
    change((notes) => {
      [notes[Number(i)].at, chosen] = [here() ?? notes[Number(i)].at, Number(i)];
    }),
  up: (i) => shift(Number(i), -1),
  down: (i) => shift(Number(i), 1),
  delete: (i) =>
    change((notes) => {
      notes.splice(Number(i), 1);
      chosen = -1;
    }),
  point: togglePlace,
  unpoint: togglePlace,
  "note-point": () => {
    isPointing = !isPointing;
  },
  "note-another": () => {
    chosen = load().notes.length;
    part("note-title").focus();
  },
  "note-undo": () => {
    chosen = -1;
    takeBack();
  },
  "note-read": readDraft,
  "note-copy": () => copyLink("note"),
  "share-walk": () => copyLink("share"),
  write: () => {
    part("share").hidePopover();
    openEditor();
  },
  "note-close": closeEditor,
  reopen: (i) => {
    chosen = -1;
    replace(load().shelf[Number(i)]);
  },
  discard: (i) => confirm("Delete this earlier draft for good?") && discard(Number(i)),
};

addEventListener("click", ({ target }) => {
  const control = /** @type {HTMLElement | null} */ (
    target instanceof Element ? target.closest("[data-does],button") : null
  );
  const name = control?.dataset.does ?? control?.id ?? "";
  if (!control || !Object.hasOwn(actions, name)) return;
  isTyping = false;
  clearLink();
  actions[name](control.dataset.note ?? "");
  if (!["note-read", "note-copy", "share-walk"].includes(name)) afterPress(showDraft); // a link must first be followed
});

function clearLink() {
  for (const place of ["note", "share"]) {
    if (part(`${place}-link`)) [part(`${place}-link`).hidden, part(`${place}-says`).textContent] = [true, ""];
  }
}

addEventListener("input", ({ target }) => {
  const name = target === part("note-title") ? "title" : target === part("note-text") && "text";
  if (!name) return;
  editHere((note) => {
    note[name] = part(`note-${name}`).value;
  }, !isTyping);
  isTyping = true;
  clearLink();
  draw();
  clearTimeout(timer);
  setBusy("typing", true);
  timer = setTimeout(() => {
    setBusy("typing", false);
    refresh();
  }, typingPause);
});

addEventListener("submit", ({ target }) => {
  if (target !== part("note-export")) return;
  part("note-export").setAttribute("action", `${home()}/draft/export`);
  part("note-draft").value = JSON.stringify({ notes: load().notes });
});
addEventListener("keydown", ({ key }) => key === "Escape" && isPointing && part("note-point").click());
addEventListener("focusout", () => {
  isTyping = false;
});
addEventListener("storage", () => afterPress(showDraft));
