// Offers a teacher the way back to their class, also if they have ended it. Choosing a lesson would begin another one.
import { whileBusy } from "./base/busy.js";
import { fetchClassStatus } from "./teach/classstatus.js";
import { afterPress } from "./base/press.js";
import { forgetTaught, taughtClasses } from "./teach/taught.js";

/**
 * @typedef {object} Offer The paths of two classes that this browser teaches. Each may be "".
 * @property {string} open the newest that is open
 * @property {string} ended the newest that can be resumed, unless the open one is newer
 */

/** @returns {Promise<Offer>} */
async function findOwnClasses() {
  // Servers with different base paths may share an origin, and thus its storage.
  const prefix = `${document.getElementById("lessons")?.getAttribute("action")}/`;
  let ended = "";
  for (const path of taughtClasses()) {
    if (!path.startsWith(prefix)) continue;
    const { isOpen, isEnded, isGone, isTeacher } = await fetchClassStatus(path);
    if (isOpen && isTeacher) return { open: path, ended };
    if (isEnded && isTeacher) ended ||= path;
    if (isGone) forgetTaught(path);
  }
  return { open: "", ended };
}

/**
 * @param {string} id
 * @param {string} href "" hides the link
 */
function showLink(id, href) {
  const link = document.getElementById(id);
  link?.setAttribute("href", href);
  link?.toggleAttribute("hidden", !href);
}

/** @param {Offer} offer */
function showOffer({ open, ended }) {
  const hasClass = open !== "" || ended !== "";
  document.getElementById("own-class")?.toggleAttribute("hidden", !hasClass);
  if (!hasClass) return; // the invisible offer keeps its size
  showLink("open-class", open);
  showLink("ended-class", ended && `${ended}#resume-class`); // room.js acts on the fragment
}

async function updateOffer() {
  const offer = await whileBusy(findOwnClasses());
  afterPress(() => showOffer(offer));
}

updateOffer();
// A class may begin or end in another tab, or while the browser keeps this page for its Back button.
document.addEventListener("visibilitychange", () => document.hidden || updateOffer());
