// Offers a student the way back to the class of this tab, on whichever page the browser's Back has led to.
// room.js remembers the class, and theme.js loads this script only if there is one.
import { fetchClassStatus } from "./classstatus.js";
import { recall, remember } from "../base/page.js";

const joinedClassKey = "viz.joined";
const forgetClass = () => remember(joinedClassKey, "", "sessionStorage");

/**
 * Reports whether a class is still open. It forgets a class that has expired, but not one that can be resumed.
 * @param {string} path
 */
async function isClassOpen(path) {
  const status = await fetchClassStatus(path);
  if (status.isGone) forgetClass();
  return status.isOpen;
}

const sheetLoaded = new Promise((resolve) => {
  const href = new URL("../../rejoin.css", import.meta.url).href;
  document.head.append(
    Object.assign(document.createElement("link"), { rel: "stylesheet", href, onload: resolve, onerror: resolve }),
  );
});

const doubleClickTime = 500; // milliseconds

/**
 * Removes the offer. An invisible cover takes its place for a moment, so that a double click does not press what lay
 * under it. The timeline, for one, does not wait for a click.
 * @param {HTMLElement} offer
 */
function dismissOffer(offer) {
  const { left, top, width, height } = offer.getBoundingClientRect();
  const cover = document.createElement("div");
  cover.id = "rejoin-cover";
  Object.assign(cover.style, { left: `${left}px`, top: `${top}px`, width: `${width}px`, height: `${height}px` });
  cover.addEventListener("click", (event) => event.stopPropagation());
  offer.replaceWith(cover);
  const removeCover = () => cover.remove();
  setTimeout(removeCover, doubleClickTime);
}

/** @param {string} path */
function createOffer(path) {
  const offer = Object.assign(document.createElement("section"), { id: "rejoin" });
  const says = Object.assign(document.createElement("p"), { textContent: "You have joined a class." });
  const back = Object.assign(document.createElement("a"), {
    className: "btn primary",
    href: path,
    textContent: "Return to your class",
  });
  const leave = Object.assign(document.createElement("button"), {
    className: "btn",
    type: "button",
    textContent: "Leave the class",
  });
  leave.addEventListener("click", () => {
    forgetClass();
    dismissOffer(offer);
  });
  offer.setAttribute("aria-label", "your class");
  offer.append(says, back, leave);
  return offer;
}

const withdraw = () => document.getElementById("rejoin")?.remove();

/**
 * Removes the offer once the reader uses the page around it, where it would cover buttons. The class is not forgotten,
 * so the next page offers it again.
 * @param {MouseEvent} event
 */
function withdrawOnClickBeside(event) {
  if (event.target instanceof Element && !event.target.closest("#rejoin")) withdraw();
}

addEventListener("click", withdrawOnClickBeside, true);

/** Brings the offer up to date. Call it whenever the page is shown. */
export async function offerClass() {
  withdraw();
  const path = recall(joinedClassKey, "sessionStorage");
  if (!path || !(await isClassOpen(path))) return;
  await sheetLoaded;
  withdraw(); // the page may have been left and shown again meanwhile
  document.body.prepend(createOffer(path));
}
