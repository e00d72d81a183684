// Steps without loading pages. The address of a link goes to the server on a socket, and the part
// of the page that comes back is morphed in. If anything here fails, the link still works.
import { root, say, view } from "./page.js";
import { keyboard } from "./keys.js";
import { offerWayBack, showWay } from "./showme.js";
import { play, played, stop } from "./play.js";
import { unfold } from "./details.js";
import { syncFile } from "./file.js";
import { marks } from "./ask.js";
import { isPassing } from "./caption.js";
import { arrived, halt, player } from "./player.js";
import { leave, list } from "./left.js";
import { logged } from "./matched.js";
import { result } from "./results.js";
import { presented, presenting } from "./present.js";
import { alone, drop, leaving, load, press, write } from "./history.js";
import { another } from "./build.js";
import { bring, showCurrentRows } from "./scroll.js";
import { found, guard, holds, outlast, seek } from "./lost.js";
import { alive, along, gone, heard, inRoom, joined, keepsVote, room, unpack, vote } from "./room.js";
import { closedParts, showsStale, watchParts } from "./parts.js";
import { awaitEnding, isPending } from "./ending.js";
import { drafting, showDraft } from "./draft.js";
import { morph } from "./morph.js";
import { awaitsEngine, Relay, reportEarlyPress } from "./relay.js";
import { announce } from "./announce.js";
import { setBusy } from "./busy.js";
import { afterPress } from "./press.js";
import { at, moves } from "./stepaddress.js";
import { skips } from "./timeline.js";
import "./copy.js";
import "./pointing.js";

/* What is shown, what was requested, and what is wanted: the newest that anybody pressed. There is
   one request at a time, so an answer is never older than what is shown. */

const late = root.dataset.site ? 15000 : 2000; // milliseconds after which an answer is not waited for; an engine in the browser may have to start
const hold = 600; // for which a press waits for a socket

let socket, unpacked, slow, seeking, pause = 250, number = 0, asked = null, want = null, waiting, holding;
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
  return { url, run: d.run ?? url, step: +d.step, own: +d.length, length: +d.length + +(d.tail ?? 0), skips: skips(), way: d.harmWay && { url: d.harmWay, own: +d.harmSteps } };
}

const newest = () => want ?? shown;

function setWanted(target) {
  want = target;
  setBusy("step", want !== null);
}

/* The socket. */

function connect() {
  const url = new URL(root.dataset.socket, location.href);
  url.protocol = url.protocol === "https:" ? "wss:" : "ws:";
  const before = socket, s = (socket = root.dataset.site ? new Relay(root.dataset.socket) : new WebSocket(url));
  before?.close();
  alive();
  setBusy("socket", !root.dataset.site);
  if (inRoom) setTimeout(() => s.readyState === WebSocket.CONNECTING && s.close(), 10000);
  s.onopen = () => afterPress(() => {
    if (s !== socket || !open()) return;
    setBusy("socket", false);
    isFromClass = false; // the server may be another one
    found();
    pause = 250;
    root.dataset.live = "1";
    joined();
    if (want) send();
    again();
    requestEndings();
    showDraft();
  });
  s.binaryType = "arraybuffer";
  s.onmessage = ({ data }) => {
    if (typeof data === "string") afterPress(() => heed(data));
    else unpacked = Promise.allSettled([unpacked, unpack(data)]).then(([, now]) => afterPress(() => heed(now.value))); // in their order
  };
  s.onclose = () => afterPress(() => {
    if (s !== socket) return;
    setBusy("socket", false);
    delete root.dataset.live;
    if (inRoom) {
      asked = null; // it is still wanted
      clearTimeout(waiting);
      seek(connect);
      if (!holds()) setWanted(null); // the next press is a link again
      return;
    }
    reconnect(s);
  });
}

// reconnect keeps the page and its presses until the server answers. A server that answers but
// takes no socket has the page loaded.
async function reconnect(closed) {
  clearTimeout(waiting);
  clearTimeout(holding);
  asked = null;
  seeking = true;
  const wasAway = await outlast();
  seeking = false;
  if (closed !== socket) return;
  if (wasAway) return connect();
  if (want) return loadNewest();
  setTimeout(() => closed === socket && connect(), pause * (0.5 + Math.random() / 2));
  pause = Math.min(pause * 2, 15000);
}

function heed(text) {
  alive();
  const cut = text.indexOf("\n"), head = JSON.parse(text.slice(0, cut));
  if (head.room) heard(head, text.slice(cut + 1));
  else if (!another(head.build, place())) answered(head, text.slice(cut + 1));
}

function send() {
  clearTimeout(holding);
  asked = { ...want, id: ++number, closed: inRoom ? [] : closedParts() };
  socket.send(JSON.stringify({ id: asked.id, url: asked.url, closed: asked.closed }));
  waiting = setTimeout(answerIsLate, late, asked);
}

// answerIsLate gives a request up, unless its answer only waits for the end of a press.
function answerIsLate(request) {
  afterPress(() => {
    if (asked !== request) return;
    if (inRoom) return patient();
    say(`The server has not answered for ${late / 1000} seconds; the page is loaded instead.`);
    loadNewest();
  });
}

// patient waits for an answer on a page that must stay, and then tries another socket.
function patient() {
  slow = true;
  say(`The server has not answered for ${late / 1000} seconds. This page waits.`);
  waiting = setTimeout(() => {
    asked = null;
    connect();
  }, 4 * late);
}

// loadNewest has the browser load the newest that is wanted; in a room, what that shows.
const place = () => (inRoom ? location.pathname + location.search : newest().url);
function loadNewest() {
  clearTimeout(waiting);
  load(place());
}

const open = () => socket?.readyState === WebSocket.OPEN;
const waits = () => (inRoom ? holds() : seeking || awaitsEngine()); // for a socket, as long as it takes

// go asks for an address; how says what the history does with it: "push",
// "replace" or "keep", and of which run of presses it is. It reports whether the socket
// takes it. A page that waits for the server keeps it until there is one.
function go(target, how = "push", of = 0) {
  if (!open() && !waits() && !leaving) return false;
  setWanted({ ...target, how, of });
  if (leaving) loadNewest();
  else if (!asked && open()) send();
  else reportEarlyPress();
  return true;
}

// must is go for what is no link: without a socket it waits for one a while, together
// with what is pressed meanwhile, and then the page is loaded.
function must(target, how, of) {
  if (go(target, how, of)) return true;
  setWanted({ ...target, how, of });
  clearTimeout(holding);
  holding = setTimeout(loadNewest, hold);
  return true;
}

function answered(head, html) {
  if (asked?.id !== head.id) return;
  clearTimeout(waiting);
  const done = asked;
  asked = null;
  if (slow) say("");
  slow = false;
  if (!html) return load(done.url); // no step page: a problem, shown as a page
  // The answer lacks a part that the reader has opened since, and would blank it under their hands.
  if (done.fills && done.closed.some((id) => !closedParts().includes(id))) return send();
  morph(html, done.fills);
  isFromClass = false;
  if (done.how === "push" && head.url !== shown.url) write(head.url, "push", done.of);
  else if (done.how !== "keep" || head.url !== done.url) write(head.url, "replace");
  shown = read(head.url);
  if (want.url === done.url) setWanted(null);
  settle();
  if (want) send();
  again();
  fill();
}

// fill asks for the step that is shown once more, if a tab or a menu has opened that it left out.
function fill() {
  if (!want && showsStale()) must({ ...shown, fills: true }, "keep", 0);
}

// take shows what somebody else has gone to. What was pressed meanwhile was meant for
// another state. fills says that it is the step that is shown, with the results of its searches.
function take(url, html, fills) {
  stop();
  halt();
  clearTimeout(waiting);
  clearTimeout(holding);
  asked = null;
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
  const pause = view().dataset.again;
  if (pause && !want) timer = setTimeout(() => view().dataset.again && !want && go({ ...shown, url: view().dataset.asksAt ?? shown.url, fills: true }, "keep"), +pause);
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

// refresh adds what only this browser knows of a page.
function refresh() {
  unfold();
  syncFile();
  showDraft();
  marks();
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

// requestEndings asks for the searches that the page owes, once there is a socket for their result.
function requestEndings() {
  const classSearches = along() && isFromClass;
  setBusy("class", classSearches && isPending());
  if (open() && stepping() && !classSearches && (!along() || isPending())) awaitEnding(shown.run, () => !want && go({ ...shown, url: shown.run, fills: true }, "keep"));
}

// follow moves the slider, the lists and the diagram to the step that is shown.
function follow() {
  showCurrentRows();
  const slider = document.getElementById("slider");
  if (!slider) return;
  slider.max = shown.length;
  slider.value = newest().step ?? shown.step;
  const box = view().querySelector("[open] .track"), now = box?.querySelector("[aria-current=step]");
  if (!now) return;
  if (document.activeElement.closest(".move")) now.focus({ preventScroll: true }); // who goes along the diagram by its columns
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
  return to.step === run.step || must(to, "push", of); // at an end of the run nothing is left to do
}

// follow a link: to a step of this run, to an event, or to anything else.
function pressed(el, url) {
  if (vote(el)) return true;
  const of = press(false);
  if ("leaves" in el.dataset && open()) leave({ ...shown, url: shown.run, length: shown.own });
  if (play(el, url, (url, how) => go(to(url), how, of))) return true;
  if (showWay(el, url, shown.run, (url) => go(to(url), "push", alone()))) return true;
  if (el.dataset.move) return (open() || waits()) && move(el.dataset.move, of);
  if (el.dataset.step) return go(at(shown, +el.dataset.step), "push", of);
  if (el.classList.contains("ev") || el.dataset.event) {
    if (want?.adds) return true; // counted once
    const length = "ahead" in el.dataset ? shown.length : +(el.dataset.length ?? shown.step + 1);
    const own = "ahead" in el.dataset ? shown.own : length;
    return go({ ...(url.includes("/go?") ? to(url) : { url, step: shown.step + 1, own, length }), adds: true }, "push", of);
  }
  return go(to(url), "push", alone());
}

addEventListener("click", (e) => {
  const a = e.target.closest("#view a[href*='/s/']:not([href$='#watch']), #presets a"), url = a?.getAttribute("href").split("#")[0];
  if (!a || !stepping() || !/\/s\/[^/?]+(\/walk\/[\w/-]+|\/challenge\/[\w-]+|\/vote)?(\?.*)?$/.test(url)) return; // no step page on both sides
  if (e.defaultPrevented || e.button || e.metaKey || e.ctrlKey || e.shiftKey || e.altKey) return;
  if (awaitsEngine() && !/\?(?!back=)/.test(url)) return; // a static host has that page
  if (pressed(a, url)) e.preventDefault();
  if (e.defaultPrevented) reportEarlyPress(a.href);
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
  if (e.target.id === "slider" && newest().length !== null && !keepsVote()) must(at(newest(), +e.target.value), "replace", 0);
});

addEventListener("popstate", () => {
  stop();
  halt();
  drop();
  const url = here();
  if (url === shown.url && !want) return; // a place in the page
  if (!go(to(url), "keep")) location.reload();
});

/* One socket, while the page is there. */

addEventListener("pagehide", () => {
  clearTimeout(waiting);
  clearTimeout(holding);
  const s = socket;
  socket = null;
  s?.close();
});
addEventListener("pageshow", (e) => {
  if (!e.persisted) return;
  asked = null;
  setWanted(null);
  connect();
});

room({
  at: () => shown.url,
  waits: () => want?.url,
  go: (url) => go(to(url), "replace"),
  take,
  connect,
  tell: (said) => open() && (socket.send(JSON.stringify({ room: said })), true),
});
player({
  at: () => ({ ...newest(), waits: !!want }),
  to: (step, first) => newest().length !== null && must(at(newest(), step), first ? "push" : "replace", first ? alone() : 0),
  redraw: () => go({ ...shown, fills: true }, "keep"),
});
keyboard((step, held) => move(step, press(held)));
presenting((url) => url !== shown.url && (go(to(url), "replace") || location.replace(url)));
watchParts(fill, () => shown.url, (html) => {
  morph(html, true);
  refresh();
});
drafting((url) => {
  stop();
  if (!go(to(url), "push", alone())) location.assign(url);
});
guard();
refresh();
connect();
