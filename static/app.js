// Steps without loading pages. The address of a link goes to the server, and the part of the page
// that comes back is morphed in. Without this script, the link still works.
import { root, view } from "./page.js";
import { keyboard } from "./keys.js";
import { offerWayBack, showWay } from "./showme.js";
import { play, played, resumeChapter, stop } from "./chapter.js";
import { unfold } from "./details.js";
import { syncFile } from "./file.js";
import { arrived, endPlay, isPassing, pause, player } from "./player.js";
import { leave, list } from "./left.js";
import { logged } from "./matched.js";
import { result } from "./results.js";
import { presented, presenting } from "./present.js";
import { alone, drop, leaving, load, press, write } from "./history.js";
import { another } from "./build.js";
import { bring, showCurrentRows } from "./scroll.js";
import { guard } from "./lost.js";
import { along, gone, inRoom, keepsVote, room, vote } from "./room.js";
import { closedParts, showsStale, watchParts } from "./parts.js";
import { awaitEnding, isPending } from "./ending.js";
import { drafting, showDraft } from "./draft.js";
import { morph } from "./morph.js";
import { ask, connect, send, stayConnected } from "./connection.js";
import { awaitsEngine } from "./prerendered.js";
import { announce } from "./announce.js";
import { setBusy } from "./busy.js";
import { afterPress } from "./press.js";
import { at, moves } from "./stepaddress.js";
import { followDrag } from "./drag.js";
import { skips } from "./timeline.js";
import "./copy.js";
import "./pointing.js";
import "./selecting.js";
import "./tips.js";

/* What is shown, what was requested, and what is wanted: the newest that anybody pressed. There is
   one request at a time, so an answer is never older than what is shown. */

let asking = null; // aborts the request that is under way
let want = null;
// The address of what is shown. In a class the browser has that of the class.
const here = () => root.dataset.at ?? location.pathname + location.search;
let shown = read();
let isFromClass = false; // the class has sent what is shown, and sends it again when its searches end

// A page that is no step page, such as one that searches, has no step.
const stepping = () => "step" in view().dataset;

// A target is an address with its step and the length of its run. Both are null until the answer
// says them. The page of a chapter has an address of its own; run is that of the step it shows.
const to = (url) => ({ url, step: null, length: null });
function read(url = here()) {
  const d = view().dataset;
  return { url, run: d.run ?? url, step: +d.step, own: +d.length, length: +d.length + +(d.tail ?? 0), skips: skips(), way: d.wayAhead && { url: d.wayAhead, own: +d.waySteps } };
}

const newest = () => want ?? shown;

function setWanted(target) {
  want = target;
  setBusy("step", want !== null);
}

/* Requests. */

// place is what the browser loads to show the newest that is wanted; in a room, what that shows.
const place = () => (inRoom ? location.pathname + location.search : newest().url);

// go asks for an address; how says what the history does with it: "push",
// "replace" or "keep", and of which run of presses it is.
function go(target, how, of = 0) {
  setWanted({ ...target, how, of });
  if (leaving) load(place());
  else if (!asking || awaitsEngine()) request(); // a prerendered page does not queue behind one that needs the engine
}

// visit is go for the reader's own moves, which end Play.
function visit(target, how, of) {
  endPlay();
  go(target, how, of);
}

// redraw asks for the step that is shown once more, and reports whether it does: any other request comes first.
function redraw(url = shown.url) {
  if (want) return false;
  go({ ...shown, url, fills: true }, "keep");
  return true;
}

async function request() {
  abortRequest();
  asking = new AbortController();
  const { signal } = asking, asked = { ...want, closed: inRoom ? [] : closedParts() };
  const answer = await ask({ url: asked.url, closed: asked.closed }, signal);
  afterPress(() => signal.aborted || answered(asked, answer));
}

function abortRequest() {
  asking?.abort();
  asking = null;
}

function answered(done, { url, html, build }) {
  asking = null;
  if (another(build, place())) return;
  if (!html) return load(done.url); // no step page: a problem, shown as a page
  // The answer lacks a part that the reader has opened since, and would blank it under their hands.
  if (done.fills && done.closed.some((id) => !closedParts().includes(id))) return request();
  morph(html, done.fills, isPassing());
  isFromClass = false;
  if (done.how === "push" && url !== shown.url) write(url, "push", done.of);
  else if (done.how !== "keep" || url !== done.url) write(url, "replace");
  shown = read(url);
  if (done.way && isPending()) shown = { ...shown, way: done.way, length: done.length }; // Next keeps to its counterexample meanwhile
  if (want.url === done.url) setWanted(null);
  settle();
  if (want && !asking) request();
  if (!want) for (const id of done.laterPresses ?? []) document.getElementById(id)?.click();
  again();
  fill();
  followDrag();
}

// fill asks for the step that is shown once more, if a tab or a menu has opened that it left out.
function fill() {
  if (showsStale()) redraw();
}

// take shows what somebody else has gone to. What was pressed meanwhile was meant for
// another state. fills says that it is the step that is shown, with the results of its searches.
function take(url, html, fills) {
  stop();
  endPlay();
  abortRequest();
  setWanted(null);
  morph(html, fills);
  isFromClass = true;
  write(url, "replace");
  shown = read(url);
  settle();
}

// again asks once more for a page on which something is under way.
let timer;
function again() {
  clearTimeout(timer);
  const delay = view().dataset.again;
  if (delay && !want) timer = setTimeout(() => view().dataset.again && redraw(view().dataset.asksAt), +delay);
}

/* The page. */

function settle() {
  document.title = view().dataset.title;
  arrived();
  played();
  if (isPassing()) return follow(); // a class, a second window and a screen reader wait for the next key event
  refresh();
  announce(shown.run);
}

// showPicks loads the buttons of "Can this happen?" once that question is open. Most readers never open it.
function showPicks() {
  if (document.querySelector("#still[open] #asks[open], .pick")) import("./ask.js").then((ask) => ask.marks(), () => {});
}
addEventListener("toggle", (e) => e.target.matches?.("#asks,#still") && showPicks(), true);

// refresh adds what only this browser knows of a page.
function refresh() {
  unfold();
  syncFile();
  showDraft();
  showPicks();
  follow();
  result();
  presented();
  gone();
  offerWayBack(shown.run);
  requestEndings();
  if (!stepping()) return;
  list(shown.run);
  logged(shown.run, shown.step);
}

// searched is the address whose searches the page needs. Strips stay open when their results come.
const searched = () => (view().querySelector(".moments") ? shown.url : shown.run);

// requestEndings asks for the searches that the page owes.
function requestEndings() {
  const classSearches = along() && isFromClass;
  setBusy("class", classSearches && isPending());
  if (!awaitsEngine() && stepping() && !classSearches && (!along() || isPending())) awaitEnding(searched(), () => redraw(searched()));
}

// follow moves the slider, the lists and the diagram to the step that is shown.
function follow() {
  showCurrentRows();
  document.activeElement.closest(".move,.all-steps")?.querySelector("[aria-current=step]")?.focus({ preventScroll: true }); // who goes along the steps keeps the keyboard on them
  const slider = document.getElementById("slider");
  if (!slider) return;
  slider.max = view().dataset.drawn;
  slider.value = newest().step ?? shown.step;
  const box = view().querySelector("[open] .track"), now = box?.querySelector("[aria-current=step]");
  bring(box, now);
}

// A diagram that was folded has had no width until it opens. What a reader opens comes into view.
addEventListener("toggle", ({ target: part }) => {
  if (!part.matches?.(".fold,.tab")) return;
  follow();
  if (part.open && part.matches(":hover,:focus-within")) part.firstElementChild.scrollIntoView({ block: "nearest" });
}, true);
addEventListener("change", (e) => e.target.matches(".side-open,.side-wide") && follow());

/* What is pressed. */

// move is a step along the newest run. While an event is being added in a run
// whose address the page does not have, there is nothing to count from.
function move(name, of) {
  if (!stepping() || view().dataset.chapter) return false;
  const run = newest();
  if (run.length === null || keepsVote(document.getElementById(`go-${name}`))) return true;
  const to = at(run, moves[name](run));
  if (to.step !== run.step) visit(to, "push", of); // at an end of the run nothing is left to do
  return true;
}

// follow a link: to a step of this run, to an event, or to anything else. It reports whether it does.
function pressed(el, url) {
  if (vote(el)) return true;
  if (want?.laterPresses && el.id) { // its address lacks the mark that is under way, so it waits for the answer
    want.laterPresses.push(el.id);
    return true;
  }
  const of = press(false);
  if ("leaves" in el.dataset) leave({ ...shown, url: shown.run, length: shown.own });
  if (play(el, url, (url, how) => visit(to(url), how, of))) return true;
  if (showWay(el, url, shown.run, (url) => visit(to(url), "push", alone()))) return true;
  if (el.dataset.move) return move(el.dataset.move, of);
  if (el.dataset.moment) visit(to(url), "replace");
  else if (el.matches(".predict")) visit({ ...to(url), laterPresses: [] }, "push", alone());
  else if (el.dataset.step) visit(at(shown, +el.dataset.step), "push", of);
  else if (el.classList.contains("ev") || el.dataset.event) {
    if (want?.adds) return true; // counted once
    const length = "ahead" in el.dataset ? shown.length : +(el.dataset.length ?? shown.step + 1);
    const own = "ahead" in el.dataset ? shown.own : length;
    visit({ ...(url.includes("/go?") ? to(url) : { url, step: shown.step + 1, own, length }), adds: true }, "push", of);
  } else visit(to(url), "push", alone());
  return true;
}

addEventListener("click", (e) => {
  const a = e.target.closest("#view a[href*='/s/']:not([href$='#watch'])"), url = a?.getAttribute("href").split("#")[0];
  if (!a || !stepping() || !/\/s\/[^/?]+(\/walk\/[\w/-]+|\/challenge\/[\w-]+|\/vote)?(\?.*)?$/.test(url)) return; // no step page on both sides
  if (e.defaultPrevented || e.button || e.metaKey || e.ctrlKey || e.shiftKey || e.altKey) return;
  if (awaitsEngine() && !/\?(?!back=)/.test(url)) return; // a static host has that page
  if (pressed(a, url)) e.preventDefault();
});

addEventListener("submit", (e) => {
  const form = e.target, button = e.submitter;
  if (!["run", "asking", "filtering", "turn"].includes(form.id) || !button || button.hasAttribute("formaction")) return; // a file is saved by the browser
  const data = new FormData(form, button);
  if (button.name && !data.has(button.name)) data.set(button.name, button.value); // older browsers leave the button out
  if (button.value !== "set") for (const name of [...data.keys()]) if (name.startsWith("set.")) data.delete(name);
  const url = `${form.getAttribute("action")}?${new URLSearchParams(data)}`;
  if (button.value === "set") for (const o of view().querySelectorAll("#setup option")) o.defaultSelected = o.selected;
  if (pressed(button, url)) e.preventDefault();
});

addEventListener("input", (e) => {
  if (e.target.id === "slider" && newest().length !== null && !keepsVote()) visit(at(newest(), +e.target.value), "replace");
});

addEventListener("popstate", () => {
  stop();
  drop();
  const url = here();
  if (url === shown.url && !want) return pause(); // a place in the page
  visit(to(url), "keep");
});

addEventListener("pagehide", abortRequest);
addEventListener("pageshow", (e) => e.persisted && setWanted(null));

// site.js has found a newer version of a static site.
addEventListener("outdated", (e) => {
  if (!stepping()) return;
  e.preventDefault();
  load(place());
});

root.dataset.scripted = "1";
player({
  at: () => ({ ...newest(), waits: !!want }),
  to: (step, first) => go(at(newest(), step, true), first ? "push" : "replace", first ? alone() : 0),
  redraw,
});
room({
  at: () => shown.url,
  waits: () => want?.url,
  go: (url) => visit(to(url), "replace"),
  take,
  connect,
  tell: (said) => send({ room: said }),
});
keyboard((step, held) => move(step, press(held)));
presenting((url) => url !== shown.url && visit(to(url), "replace"));
watchParts(fill, () => shown.url, (html) => {
  morph(html, true);
  refresh();
});
drafting((url) => {
  stop();
  visit(to(url), "push", alone());
});
stayConnected({
  connected() {
    isFromClass = false; // the server may be another one
    requestEndings();
    showDraft();
  },
  greeted: (build) => another(build, place()),
});
guard();
refresh();
again();
resumeChapter();
