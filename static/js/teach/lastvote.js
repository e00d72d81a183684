// A student's last vote. The server forgets all votes when it restarts, and the student's page may be closed by then.
import { recall, remember } from "../base/page.js";

const key = "viz.vote";

/**
 * Returns a name for what a class votes on at an address. A question and its answer have the same name.
 * @param {string} url
 */
function questionOf(url) {
  const [path, query] = url.split("?");
  if (!path.includes("/walk/")) return url.replace(/\/vote(?=\?|$)/, "");
  return `${path} ${new URLSearchParams(query).get("guess") ?? ""}`;
}

/**
 * @param {{seen: number, vote: number}} chosen the revision of the class, and the choice
 * @param {string} url the address of the class
 */
export function keepVote(chosen, url) {
  remember(key, { room: location.pathname, question: questionOf(url), chosen });
}

/**
 * Returns the student's last vote in this class, if it was on what an address shows.
 * @param {string} url
 * @returns {{seen: number, vote: number} | null}
 */
export function keptVote(url) {
  const { room, question, chosen } = recall(key) ?? {};
  return room === location.pathname && question === questionOf(url) && chosen.vote ? chosen : null;
}
