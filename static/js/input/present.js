// Presenting: the state alone, large enough for the last row, and the keys of a remote control.
// A second window of this browser has the whole page, and follows.
import { showPanel } from "../run/details.js";
import { fitPresentedPage } from "../teach/fit.js";
import { isForBrowser, isForControl, shortcutOf } from "../base/focus.js";
import { enqueue, navigate, shownPage } from "../navigation/navigation.js";
import { popped, recall, remember, root, view } from "../base/page.js";
import { isSlide } from "../base/slide.js";
import { isPausingKey } from "../play/player.js";
import { bypassesEngine } from "../navigation/prerendered.js";
import { remoteInput } from "./remote.js";
import { scaleSlide } from "../teach/scale.js";
import { showSlide } from "../teach/slides.js";
import { shownNotes } from "../teach/speaker.js";
import { stepInput } from "./steps.js";

const key = "viz.present", notes = "viz-notes";
const channel = new BroadcastChannel(key), speaker = new BroadcastChannel(notes);

const presents = () => "present" in root.dataset;
const leadsNotes = () => presents() || "presents" in root.dataset;

const follow = (url) => url !== shownPage().url && navigate({ url, kind: "page", history: "replace" });

// isSpareEscape reports whether a key is an Escape that has nothing to close, to pause or to take back. The end of
// the full screen does not count as one: the browser also ends it for an Escape that was meant for a menu.
function isSpareEscape(e) {
  if (e.key !== "Escape" || e.repeat || isPausingKey(e)) return false;
  return !document.querySelector(`${popped},dialog[open],[aria-keyshortcuts~=Escape]`);
}

// presenting listens.
export function presenting() {
  root.toggleAttribute("data-present", recall(key, "sessionStorage") === 1 && name !== notes);
  scaleSlide();
  addEventListener("click", (e) => {
    if (e.target.closest?.("#present,#unpresent")) toggle();
    if (e.target.closest?.("#notes")) e.target.closest("#notes").href = location.href;
  });
  addEventListener("click", uncover, true);
  addEventListener("keydown", (e) => {
    if (!leadsNotes() || isForBrowser(e)) return;
    if (uncover(e) || isForControl(e)) return;
    if (e.key === "PageDown" || e.key === "PageUp") enqueue(pageInput(e));
    else if (!presents()) return;
    else if (shortcutOf(e) === "b" || e.key === ".") root.toggleAttribute("data-blank");
    else if (isSpareEscape(e)) toggle();
    else return;
    e.preventDefault();
    e.stopPropagation();
  }, true);
  speaker.addEventListener("message", ({ data }) => {
    if (data.isNew && leadsNotes() && shownNotes()) speaker.postMessage({ shows: shownNotes() });
    if (leadsNotes() && data.key) document.body.dispatchEvent(new KeyboardEvent("keydown", { key: data.key }));
  });
  if (name === notes) {
    root.dataset.notes = "1";
    channel.addEventListener("message", (e) => follow(e.data));
  }
}

// pageInput is Page Down or Page Up.
function pageInput({ key, repeat }) {
  const goesOn = key === "PageDown", step = stepInput(goesOn ? "forward" : "back");
  const controls = goesOn ? ["[aria-keyshortcuts~=n]", "#go-forward"] : ["#slide-before", "#turn-previous", "#go-back"];
  const find = () => controls.map((control) => view().querySelector(control)).find(Boolean);
  const leavesChallenge = () => !goesOn && view().querySelector(".posed") && view().querySelector("#go-back.nowhere");
  return remoteInput({
    ...step,
    act: () => (leavesChallenge() ? returnToLesson() : find()?.click()),
    find,
    overtakes: () => bypassesEngine(find()) || step.overtakes(),
    isGrouped: !view().dataset.chapter,
    isRepeat: repeat,
  });
}

// uncover spends a key or a click on ending the blank or the join screen, and reports whether it has.
// One can still tab through the join screen, and select its address.
function uncover(e) {
  const invite = document.querySelector(`[data-present] #invite${popped}`);
  const usesInvite = e.key ? ["Tab", "Shift"].includes(e.key) : invite?.contains(getSelection().anchorNode) && !getSelection().isCollapsed;
  if ("blank" in root.dataset) root.removeAttribute("data-blank");
  else if (invite && !usesInvite) invite.hidePopover();
  else return false;
  e.preventDefault();
  e.stopPropagation();
  return true;
}

let lastChapter = ""; // its address; a class keeps its own

// returnToLesson goes from a challenge to the chapter before it, if there was one.
function returnToLesson() {
  if ("at" in root.dataset) document.querySelector("#to-lesson:not([hidden])")?.click();
  else if (lastChapter) follow(lastChapter);
}

function toggle() {
  const on = root.toggleAttribute("data-present");
  scaleSlide();
  panel = null;
  if (!on) showPanel(!view().querySelector(".pair"));
  if (on) root.requestFullscreen?.().catch(() => {}); // a window does, too
  else if (document.fullscreenElement) document.exitFullscreen();
  remember(key, on ? 1 : 0, "sessionStorage");
  presented();
  dispatchEvent(new Event("resize")); // the diagram has another size, even if the window keeps its own
}

let panel = null; // the switch of the panel that presenting has closed

// closePanel has a step begin without its panel. A challenge needs it, for its buttons.
function closePanel() {
  const now = view().querySelector(".posed") ? null : view().querySelector(".side-open");
  if (now !== panel) showPanel(!now);
  panel = now;
}
addEventListener("change", fitPresentedPage);
addEventListener("resize", () => {
  const wasSlide = isSlide();
  scaleSlide();
  if (!wasSlide) fitPresentedPage();
}, true); // before the listeners that measure the page
document.fonts.ready.then(fitPresentedPage);

// presented tells the other windows what is shown.
export function presented() {
  if (view().dataset.chapter) {
    speaker.postMessage({ shows: shownNotes(), leads: leadsNotes() });
    lastChapter = location.pathname + location.search;
  }
  if (presents()) closePanel();
  showSlide();
  if (presents() && !("at" in root.dataset)) channel.postMessage(location.pathname + location.search); // a room tells its windows
}
