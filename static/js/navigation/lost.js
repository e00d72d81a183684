// What keeps a page from its server. During an outage the page stays, says so, and asks for the server
// each second. What is pressed meanwhile is sent when it is back. Waiting does not remove a lasting
// obstacle, so the page then says what helps, and lets links lead away.
import { root, say } from "../base/page.js";
import { afterPress } from "../base/press.js";

/**
 * @typedef {"" | "unknown" | "outage" | "sign-in" | "refusal"} Obstacle It is unknown when the socket of a class
 *   has just closed. The last two are lasting: a proxy wants a login, or the server answers but no socket opens.
 */

const maxFailedSockets = 3; // a few may fail while a server starts
const pauses = { firstAttempt: 300, outage: 1000, lasting: 10000 }; // milliseconds
const signInStatuses = [401, 403, 511];

const outageSentence = "Reconnecting. This page resumes when the server is back.";
export const signInSentence = "The network asks you to sign in. Reload this page.";

/** @type {Obstacle} */
let obstacle = "";
let failedSockets = 0; // in a row, though the server answers
let round = 0; // of attempts; only the newest goes on
let changed = () => {};

export const currentObstacle = () => obstacle;

/** Reports whether ordinary requests may fail too. */
export const lost = () => obstacle !== "" && obstacle !== "refusal";

const isObstacleLasting = () => obstacle === "sign-in" || obstacle === "refusal";

/**
 * Tells a page in a class of each change.
 * @param {() => void} tell
 * @param {() => void} connect
 */
export function watch(tell, connect) {
  changed = tell;
  addEventListener("offline", () => set("outage"));
  addEventListener("online", connect);
}

/** Keeps presses from the browser's error page. It is called after the page's own listeners are there. */
export function guard() {
  addEventListener("click", (event) => {
    const link = event.target instanceof Element && event.target.closest("a[href]:not([href^='#'])");
    if (link) holdDuringOutage(event);
  });
  addEventListener("submit", (event) => {
    holdDuringOutage(event);
    if (obstacle !== "sign-in" || event.defaultPrevented) return;
    event.preventDefault(); // the content security policy would stop the form's redirect to another origin
    location.reload();
  });
}

/** @param {Event} event */
function holdDuringOutage(event) {
  if (!obstacle || isObstacleLasting() || event.defaultPrevented) return;
  event.preventDefault();
  say("Reconnecting. The server cannot be reached, so try again when this page is connected.");
}

/** Is called when a socket is open. */
export function found() {
  round++;
  failedSockets = 0;
  set("");
}

/**
 * Is called when the socket of a class has closed. It connects as soon as there is an answer. A
 * browser delays sockets after some have failed, so an ordinary request asks.
 * @param {() => void} connect
 */
export async function seek(connect) {
  const mine = ++round;
  set(obstacle || "unknown");
  await wait(isObstacleLasting() ? pauses.lasting : pauses.firstAttempt);
  while (mine === round) {
    const met = await probe();
    if (mine !== round) return;
    failedSockets = met ? 0 : failedSockets + 1;
    set(met || (failedSockets > maxFailedSockets ? "refusal" : "unknown"));
    if (met !== "outage") return connect();
    await wait(pauses.outage);
  }
}

/**
 * Is seek for a page outside of a class, which works without a socket. It resolves when there is an
 * answer, and reports whether there was an outage.
 */
export async function outlast() {
  let wasAway = false;
  for (;;) {
    const met = await probe();
    const isNews = met !== obstacle;
    set(met);
    if (isNews && met) say(met === "outage" ? outageSentence : signInSentence);
    if (met !== "outage") return wasAway;
    wasAway = true;
    await wait(pauses.outage);
  }
}

/** Finds out whether a proxy wants a login. */
export async function detectSignIn() {
  const isWanted = (await probe()) === "sign-in";
  if (isWanted) set("sign-in");
  return isWanted;
}

/** @param {Obstacle} met */
function set(met) {
  if (obstacle === met) return;
  const isStillWaiting = obstacle === "unknown" && met === "outage";
  obstacle = met;
  if (!isStillWaiting) say("");
  root.toggleAttribute("data-lost", met !== "");
  afterPress(changed);
}

/**
 * Resolves after about so many milliseconds, so that pages do not all ask at once.
 * @param {number} ms
 */
export const wait = (ms) => new Promise((done) => setTimeout(done, ms * (0.7 + 0.6 * Math.random())));

/**
 * Asks for this script, which the server itself neither redirects nor refuses.
 * @returns {Promise<Obstacle>}
 */
async function probe() {
  try {
    const signal = AbortSignal.timeout(3000);
    const answer = await fetch(import.meta.url, { method: "HEAD", cache: "no-store", redirect: "manual", signal });
    if (answer.type === "opaqueredirect" || signInStatuses.includes(answer.status)) return "sign-in";
    return answer.status < 500 ? "" : "outage"; // a proxy answers 502 for a server that is away
  } catch {
    return "outage";
  }
}
