// Plays the steps of a chapter on the stage while its text stays. Each step is an address of its
// own, so a class sees it too, and a pause is just the page of that step.
import { showTried } from "./experiment.js";
import { carryOver, takeFragment } from "./history.js";
import { navigate } from "./navigation.js";
import { remember } from "./page.js";
import { awaitsEngine, isPlaceholder } from "./prerendered.js";

const longest = 10000; // milliseconds for all steps of a way
const slowest = 900; // for one step
const fastest = 300;

const root = document.documentElement;

/** @type {{ step: number, last: number, end: string, pace: number } | null} */
let way = null;
/** @type {ReturnType<typeof setTimeout> | undefined} */
let timer;
let takesBack = false; // the press may remove the control that has the keyboard

/**
 * Handles a press on a control of a chapter, and reports whether it has. Any press stops the way.
 * Steps play by themselves only if the system allows motion, and on a static site only with the engine.
 * @param {HTMLElement} control
 * @param {string} url where the control leads without a script
 */
export function play(control, url) {
  const wasPlaying = way !== null;
  const isPlayer = control.id === "replay";
  stop();
  takesBack = !!control.closest(".undo");
  if (isPlayer && wasPlaying) return true;
  // A class votes on a cell of a large grid before its teacher tries it, also if "Show me" leads there.
  const untried = [...document.querySelectorAll(".trial.untried:not([aria-current])")];
  const vote = untried.find((cell) => cell.getAttribute("href") === control.getAttribute("href"))?.getAttribute("data-vote");
  if ("presents" in root.dataset && vote) {
    navigate({ url: vote, kind: "page", history: "push" });
    return true;
  }
  // A teacher's guess would end the vote of the class, so it shows the answer at once.
  if ("presents" in root.dataset && url.includes("?guess=")) {
    navigate({ url: url.replace("?guess=", "?answer="), kind: "page", history: "push" });
    return true;
  }
  const { first, last, end } = control.dataset;
  if (!first || !last || !end) {
    if (isPlayer) navigate({ url, kind: "page", history: "replace" });
    return isPlayer;
  }
  const jumps = awaitsEngine() || matchMedia("(prefers-reduced-motion: reduce)").matches;
  if (jumps && !isPlayer) return false;
  const pace = Math.max(fastest, Math.min(slowest, longest / (+last - +first)));
  const begun = { step: +first, last: +last, end, pace };
  navigate({ url: addressOf(begun), kind: "page", history: isPlayer ? "replace" : "push" }); // that ends any playback
  if (begun.step === begun.last) return true;
  way = begun;
  root.toggleAttribute("data-playing", true);
  return true;
}

/** @param {{step: number, last: number, end: string}} way */
const addressOf = ({ step, last, end }) => (step < last ? `${end}${end.includes("?") ? "&" : "?"}k=${step}` : end);

/** Asks for the step that is due. */
function advance() {
  if (!way) return;
  navigate({ url: addressOf(way), kind: "playback", history: "replace" });
  if (way.step === way.last) stop();
}

/** Loads the script that only a chapter's text needs. Without it the text is still whole. */
function loadMentions() {
  if (document.querySelector(".mention")) import("./mentions.js").catch(() => {});
}
loadMentions();
showTried();
rememberChapter();

/** Keeps the reader's chapter for the list of walkthroughs. */
function rememberChapter() {
  const { lesson, chapterLink, chapterNumber } = document.getElementById("view")?.dataset ?? {};
  if (lesson) remember(`viz.lesson.${lesson}`, { link: chapterLink, number: Number(chapterNumber) });
}

/** Is called when a page has arrived. The next step waits for it, so a slow network loses none. */
export function played() {
  loadMentions();
  showTried();
  rememberChapter();
  const due = document.querySelector(".due");
  if (takesBack && due instanceof HTMLElement) due.focus();
  takesBack = false;
  if (!way || document.getElementById("view")?.dataset.step !== `${way.step}`) return;
  way.step++;
  timer = setTimeout(advance, way.pace);
}

/** Leaves the way where it is. */
export function stop() {
  clearTimeout(timer);
  way = null;
  root.removeAttribute("data-playing");
}

/** Goes on with a way that a page load has interrupted. */
export function resumeChapter() {
  carryOver(() => (way ? "#resume" : ""));
  if (!isPlaceholder() && takeFragment("resume")) document.getElementById("replay")?.click();
}

// The chapter does not play on behind a menu.
addEventListener("click", (e) => e.target instanceof Element && e.target.closest("[popovertarget]") && stop());
