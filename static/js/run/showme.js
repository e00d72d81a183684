// Links that play a way, such as "Show me" and "Now with the patch". While the page stays on
// that way, it offers a link back to where the reader was.
import { recall, remember } from "../base/page.js";
import { showOpening } from "../play/caption.js";
import { navigate, shownPage } from "../navigation/navigation.js";
import { allowsMotion } from "../play/player.js";
import { playTo } from "./playrun.js";
import { withStep } from "../navigation/stepaddress.js";
import { undoAddress } from "./undo.js";

/**
 * @typedef {object} Detour The way that a link has played.
 * @property {string} back the address that the reader came from
 * @property {string} way its address without a step
 * @property {string} start the address of the link
 * @property {string} [opening] says why the page has gone there
 */

const storageKey = "viz.detours";
const maxDetours = 8;

/**
 * The ways that were played in this tab, the latest first. They survive a reload, and Undo leads back through all of them.
 * @type {Detour[]}
 */
let detours = [recall(storageKey, "sessionStorage") ?? []].flat();

/** @type {Detour | null} the way that this page has begun to play */
let played = null;

const droppedNote = /&dropped=\d+/; // only the first step of a way has it

/** @param {string} address */
const withoutStep = (address) =>
  address
    .replace(droppedNote, "")
    .replace(/([?&])k=\d+&?/, "$1")
    .replace(/[?&]$/, "");

/**
 * Plays the way of a pressed link, if it has one.
 * @param {HTMLElement} link
 * @param {string} failureAddress the address to which it leads
 * @returns {boolean} whether it has dealt with the press
 */
export function playLinkedWay(link, failureAddress) {
  const { playsFrom, playsTo, opening } = link.dataset;
  if (!playsFrom || !playsTo) return false;
  const way = withoutStep(failureAddress);
  const plays = +playsTo > +playsFrom && allowsMotion();
  const url = plays ? withStep(failureAddress, +playsFrom) + (failureAddress.match(droppedNote) ?? "") : failureAddress;
  navigate({ url, kind: "page", history: "push" });
  played = { back: shownPage().run, way, start: failureAddress, opening };
  detours = [played, ...detours].slice(0, maxDetours);
  remember(storageKey, detours, "sessionStorage");
  if (plays) playTo(+playsTo, opening, "unseen" in link.dataset);
  return true;
}

/**
 * Offers the way back while the page has a setting that a click has changed, or is on the way that was played.
 * @param {string} here the address that is shown
 */
export function offerWayBack(here) {
  if (played?.opening && here === played.start) showOpening(played.opening); // also with reduced motion
  const link = document.getElementById("take-back");
  if (!(link instanceof HTMLAnchorElement)) return;
  const detour = detours.find(({ back, way }) => here !== back && withoutStep(here) === way);
  const back = undoAddress(here) || detour?.back;
  link.hidden = !back;
  if (back) link.setAttribute("href", back);
}
