// Finds out why a page cannot reach its server. During an outage the page stays, says so, and probes the
// server each second. Clicks are sent once the server is back. Waiting does not remove a lasting obstacle,
// such as a proxy's expired login. The page then says what helps, and lets the browser follow links.
import { root, say } from "../base/page.js";
import { afterPress } from "../base/press.js";

/**
 * @typedef {"" | "unknown" | "outage" | "sign-in" | "refusal"} Obstacle It is "" if nothing is in the way, and
 *   "unknown" when the socket of a class has just closed. "sign-in" means that a proxy wants a login, and "refusal"
 *   that the server answers but no socket opens. Only these two are lasting.
 */

const maxFailedSockets = 3; // a few may fail while a server starts
const pauses = { firstAttempt: 300, outage: 1000, lasting: 10000 }; // milliseconds
const signInStatuses = [401, 403, 511];

const outageSentence = "Reconnecting. This page resumes when the server is back.";
export const signInSentence = "The network asks you to sign in. Reload this page.";

/** @type {Obstacle} */
let obstacle = "";
let failedSockets = 0; // in a row, though the server answers
let reconnectRound = 0; // counts the calls of reconnectWhenReachable, so that only the newest goes on
let onObstacleChange = () => {};

export const currentObstacle = () => obstacle;

/** Reports whether plain HTTP requests may fail, and not only the socket. */
export const isServerUnreachable = () => obstacle !== "" && obstacle !== "refusal";

const isObstacleLasting = () => obstacle === "sign-in" || obstacle === "refusal";

/**
 * Lets a page in a class follow the state of its connection.
 * @param {() => void} onChange is called whenever the obstacle changes
 * @param {() => void} connect is called when the browser is online again
 */
export function watchObstacle(onChange, connect) {
  onObstacleChange = onChange;
  addEventListener("offline", () => setObstacle("outage"));
  addEventListener("online", connect);
}

/**
 * Stops links and forms from leading to the browser's error page while the server is away. Call it after the page has
 * added its own listeners.
 */
export function holdLinksDuringOutage() {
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
  say("Reconnecting. Try again when this page is connected.");
}

/** Clears the obstacle, and ends any call of reconnectWhenReachable. Call it when a socket has opened. */
export function clearObstacle() {
  reconnectRound++;
  failedSockets = 0;
  setObstacle("");
}

/**
 * Calls connect as soon as the server or a proxy answers. Call it when the socket of a class has closed. It probes
 * with plain HTTP requests, because a browser delays new sockets after some have failed.
 * @param {() => void} connect
 */
export async function reconnectWhenReachable(connect) {
  reconnectRound++;
  const ownRound = reconnectRound;
  setObstacle(obstacle || "unknown");
  await waitWithJitter(isObstacleLasting() ? pauses.lasting : pauses.firstAttempt);
  while (ownRound === reconnectRound) {
    const probed = await probeServer();
    if (ownRound !== reconnectRound) return;
    failedSockets = probed ? 0 : failedSockets + 1;
    const socketObstacle = failedSockets > maxFailedSockets ? "refusal" : "unknown";
    setObstacle(probed || socketObstacle);
    if (probed !== "outage") return connect();
    await waitWithJitter(pauses.outage);
  }
}

/**
 * Waits until the server or a proxy answers, and reports whether there was an outage. A page outside of a class
 * calls it in place of reconnectWhenReachable, since such a page also works without a socket.
 */
export async function waitOutOutage() {
  let wasAway = false;
  for (;;) {
    const probed = await probeServer();
    const isNews = probed !== obstacle;
    setObstacle(probed);
    if (isNews && probed) say(probed === "outage" ? outageSentence : signInSentence);
    if (probed !== "outage") return wasAway;
    wasAway = true;
    await waitWithJitter(pauses.outage);
  }
}

/** Reports whether a proxy wants a login. If so, that becomes the obstacle. */
export async function detectSignIn() {
  const isWanted = (await probeServer()) === "sign-in";
  if (isWanted) setObstacle("sign-in");
  return isWanted;
}

/** @param {Obstacle} newObstacle */
function setObstacle(newObstacle) {
  if (obstacle === newObstacle) return;
  const isStillWaiting = obstacle === "unknown" && newObstacle === "outage";
  obstacle = newObstacle;
  if (!isStillWaiting) say("");
  root.toggleAttribute("data-lost", newObstacle !== "");
  afterPress(onObstacleChange);
}

/**
 * Resolves after about so many milliseconds, so that pages do not all ask at once.
 * @param {number} ms
 */
export const waitWithJitter = (ms) => new Promise((done) => setTimeout(done, ms * (0.7 + 0.6 * Math.random())));

/**
 * Requests the page Help, and returns the obstacle that the answer shows. The server never redirects or refuses that
 * request, so such an answer comes from a proxy. A static file would not do, because a proxy may answer from its
 * cache. Nor would /healthz, which operators often exempt from their login.
 * @returns {Promise<Obstacle>}
 */
async function probeServer() {
  try {
    const signal = AbortSignal.timeout(3000);
    const help = new URL("../help", import.meta.url); // scripts are served from /static/, below the base path
    const answer = await fetch(help, { method: "HEAD", cache: "no-store", redirect: "manual", signal });
    if (answer.type === "opaqueredirect" || signInStatuses.includes(answer.status)) return "sign-in";
    return answer.status < 500 ? "" : "outage"; // a proxy answers 502 for a server that is away
  } catch {
    return "outage";
  }
}
