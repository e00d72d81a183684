// Offers a teacher the way back to their class while it is open. Choosing a lesson would begin another one.
import { whileBusy } from "./base/busy.js";
import { fetchClassStatus } from "./teach/classstatus.js";
import { afterPress } from "./base/press.js";
import { forgetTaught, taughtClasses } from "./teach/taught.js";

/** Returns the path of an open class that this browser teaches, or "". */
async function findOpenClass() {
  // Servers with different base paths may share an origin, and thus its storage.
  const prefix = `${document.getElementById("lessons")?.getAttribute("action")}/`;
  for (const path of taughtClasses()) {
    if (!path.startsWith(prefix)) continue;
    const { isOpen, isGone, isTeacher } = await fetchClassStatus(path);
    if (isOpen && isTeacher) return path;
    if (isGone) forgetTaught(path);
  }
  return "";
}

/** @param {string} path "" withdraws the offer */
function showOffer(path) {
  const offer = document.getElementById("own-class");
  offer?.querySelector("a")?.setAttribute("href", path);
  offer?.toggleAttribute("hidden", !path);
}

async function updateOffer() {
  const path = await whileBusy(findOpenClass());
  afterPress(() => showOffer(path));
}

updateOffer();
// A class may begin or end in another tab, or while the browser keeps this page for its Back button.
document.addEventListener("visibilitychange", () => document.hidden || updateOffer());
