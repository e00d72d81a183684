// Offers a student the way back to the class of this tab, on whichever page the browser's Back has led to.
// room.js remembers the class, and theme.js loads this script only if there is one.
import { recall, remember } from "./page.js";

const key = "viz.joined";
const forget = () => remember(key, "", "sessionStorage");

/**
 * Reports whether a class is still open. One that is gone is forgotten, but not one that its teacher can resume.
 * @param {string} path
 */
async function isOpen(path) {
  const answer = await fetch(path, { method: "HEAD", cache: "no-store" }).catch(() => null);
  if (answer?.status === 404 || answer?.status === 410) forget();
  return !!answer?.ok && !answer.headers.has("Class-Dismissed");
}

const styled = new Promise((resolve) => {
  const href = new URL("./rejoin.css", import.meta.url).href;
  document.head.append(Object.assign(document.createElement("link"), { rel: "stylesheet", href, onload: resolve, onerror: resolve }));
});

/** Keeps a double click on the offer from hitting what lay under it. @param {MouseEvent} event */
function dropSecondClick(event) {
  if (event.detail < 2) return;
  event.preventDefault();
  event.stopImmediatePropagation();
}

/** @param {string} path */
function createOffer(path) {
  const offer = Object.assign(document.createElement("section"), { id: "rejoin" });
  const says = Object.assign(document.createElement("p"), { textContent: "Your class is still open." });
  const back = Object.assign(document.createElement("a"), { className: "btn primary", href: path, textContent: "Return to your class" });
  const leave = Object.assign(document.createElement("button"), { className: "btn", type: "button", textContent: "Leave the class" });
  leave.addEventListener("click", () => {
    forget();
    offer.remove();
    addEventListener("click", dropSecondClick, { capture: true, once: true });
  });
  offer.setAttribute("aria-label", "your class");
  offer.append(says, back, leave);
  return offer;
}

/** Brings the offer up to date. Call it whenever the page is shown. */
export async function offerClass() {
  const withdraw = () => document.getElementById("rejoin")?.remove();
  withdraw();
  const path = recall(key, "sessionStorage");
  if (!path || !(await isOpen(path))) return;
  await styled;
  withdraw(); // the page may have been left and shown again meanwhile
  document.body.prepend(createOffer(path));
}
