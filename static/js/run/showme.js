// Links that play a way, such as "Show me" and "Now with the patch". While the page stays on
// that way, it offers a link back to where the reader was.
import { recall, remember } from "../base/page.js";
import { showOpening } from "../play/caption.js";
import { navigate, pendingRequest, shownPage } from "../navigation/navigation.js";
import { allowsMotion } from "../play/player.js";
import { playTo } from "./playrun.js";
import { withStep } from "../navigation/stepaddress.js";
import { undoAddress } from "./undo.js";

/**
 * @typedef {object} Detour The way that a link has played.
 * @property {string} back the address that the reader came from
 * @property {string} start the address of the link
 * @property {number} last the step to which it plays
 * @property {string} [opening] says why the page has gone there
 */

const storageKey = "viz.detours";
const maxDetours = 8;

/**
 * The ways that were played in this tab, the latest first. They survive a reload, and Undo leads back through all of them.
 * A way is forgotten once the reader has left it.
 * @type {Detour[]}
 */
let detours = [recall(storageKey, "sessionStorage") ?? []].flat();

/** @type {Detour | null} the way that this page has begun to play */
let played = null;

const droppedNote = /&dropped=\d+/; // only the first step of a way has it

/**
 * Returns the parts of an address that choose its run.
 * @param {string} address
 */
function runOf(address) {
  const [path, query] = address.split("?");
  const parts = new URLSearchParams(query);
  const setup = [path, parts.get("v"), parts.get("w"), parts.get("p")].join(" ");
  return { setup, events: parts.get("e")?.split(".") ?? [] };
}

/**
 * Reports whether the page that is shown is on the way of a detour. Its address gains events as the way enters the tail.
 * @param {Detour} detour
 */
function isOnWay({ start, last }) {
  const way = runOf(start);
  const here = runOf(shownPage().run);
  const beginsAlike = way.events.every((event, i) => here.events[i] === event);
  const goesFurther = here.events.length > way.events.length && shownPage().own > last;
  return here.setup === way.setup && beginsAlike && !goesFurther;
}

/** @param {Detour[]} all */
function keepDetours(all) {
  detours = all.slice(0, maxDetours);
  remember(storageKey, detours, "sessionStorage");
}

/**
 * Plays the way of a pressed link, if it has one.
 * @param {HTMLElement} link
 * @param {string} failureAddress the address to which it leads
 * @returns {boolean} whether it has dealt with the press
 */
export function playLinkedWay(link, failureAddress) {
  const { playsFrom, playsTo, opening } = link.dataset;
  if (!playsFrom || !playsTo) return false;
  const plays = +playsTo > +playsFrom && allowsMotion();
  const url = plays ? withStep(failureAddress, +playsFrom) + (failureAddress.match(droppedNote) ?? "") : failureAddress;
  navigate({ url, kind: "page", history: "push" });
  played = { back: shownPage().run, start: failureAddress, last: +playsTo, opening };
  keepDetours([played, ...detours]);
  if (plays) playTo(+playsTo, opening, "unseen" in link.dataset);
  return true;
}

/**
 * Offers the way back while the page has a setting that a click has changed, or is on the way that was played.
 * @param {string} here the address that is shown
 */
export function offerWayBack(here) {
  if (played?.opening && here === played.start) showOpening(played.opening); // also with reduced motion
  const current = detours.findIndex(isOnWay);
  if (detours.length > 0 && current !== 0 && !pendingRequest()) keepDetours(current < 0 ? [] : detours.slice(current));
  const link = document.getElementById("take-back");
  if (!(link instanceof HTMLAnchorElement)) return;
  const detour = detours.find((other) => here !== other.back && isOnWay(other));
  const back = undoAddress(here) || detour?.back;
  link.hidden = !back;
  if (back) link.setAttribute("href", back);
}
