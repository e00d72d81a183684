// The classes that this browser has taught. The teacher's cookie belongs to the browser, so every tab may offer them.
import { recall, remember } from "../base/page.js";

const tabKey = "viz.class"; // in the session storage: the class that this tab taught last
const browserKey = "viz.classes"; // in the local storage: the classes of all tabs, the newest first
const maxClasses = 5; // the list of walkthroughs may ask the server about each

/** @returns {string[]} */
function browserClasses() {
  const paths = recall(browserKey);
  return Array.isArray(paths) ? paths : [];
}

/**
 * Returns the paths of the classes, that of this tab first. Some may be over.
 * @returns {string[]}
 */
export function taughtClasses() {
  const paths = new Set([recall(tabKey, "sessionStorage"), ...browserClasses()]);
  return [...paths].filter((path) => typeof path === "string");
}

/** @param {string} path */
export function rememberTaught(path) {
  const others = browserClasses().filter((other) => other !== path);
  remember(browserKey, [path, ...others].slice(0, maxClasses));
  remember(tabKey, path, "sessionStorage");
}

/** @param {string} path */
export function forgetTaught(path) {
  const others = browserClasses().filter((other) => other !== path);
  remember(browserKey, others);
  if (recall(tabKey, "sessionStorage") === path) remember(tabKey, "", "sessionStorage");
}
