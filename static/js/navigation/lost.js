// The connection of a page. While the server is away the page stays, says so, and
// asks for the server each second. What is pressed meanwhile is sent when it is back.
import { root, say } from "../base/page.js";
import { afterPress } from "../base/press.js";

let away = false; // the server cannot be reached
let failed = 0; // sockets in a row, though the server answers
let refused = false; // the server answers, and takes no more sockets
let round = 0; // of attempts; only the newest goes on
let changed = () => {};

export const lost = () => away;

// watch tells a page in a room of each change.
export function watch(tell, connect) {
  changed = tell;
  addEventListener("offline", () => set(true));
  addEventListener("online", connect);
}

// guard keeps presses from the browser's error page. It is called after the page's own listeners
// are there.
export function guard() {
  for (const type of ["click", "submit"]) {
    addEventListener(type, (e) => {
      const leads = type === "submit" || e.target.closest?.("a[href]:not([href^='#'])");
      if (!away || refused || !leads || e.defaultPrevented) return;
      e.preventDefault();
      say("Reconnecting. The server cannot be reached, so try again when this page is connected.");
    });
  }
}

// found is called when a socket is open.
export function found() {
  round++;
  failed = 0;
  refused = false;
  set(false);
}

// seek is called when a socket has closed. It connects as soon as the server answers. A
// browser delays sockets after some have failed, so an ordinary request asks.
export async function seek(connect) {
  const mine = ++round;
  refused = failed > 2; // one may fail while a server starts
  set(true);
  await wait(refused ? 10000 : 300);
  while (mine === round && !(await there())) {
    refused = false;
    failed = 0;
    await wait(1000);
  }
  if (mine !== round) return;
  failed++;
  connect();
}

// outlast is seek for a page outside of a room, which works without a socket. It resolves
// when the server answers, and reports whether it was away.
export async function outlast() {
  let wasAway = false;
  while (!(await there())) {
    set(true);
    if (!wasAway) say("Reconnecting. This page resumes when the server is back.");
    wasAway = true;
    await wait(1000);
  }
  set(false);
  return wasAway;
}

function set(is) {
  if (away === is) return;
  away = is;
  say("");
  root.toggleAttribute("data-lost", is);
  afterPress(changed);
}

// wait resolves after about so many milliseconds, so that pages do not all ask at once.
export const wait = (ms) => new Promise((done) => setTimeout(done, ms * (0.7 + 0.6 * Math.random())));

async function there() {
  try {
    const answer = await fetch(import.meta.url, { method: "HEAD", cache: "no-store", signal: AbortSignal.timeout(3000) });
    return answer.status < 500; // a proxy answers 502 for a server that is away
  } catch {
    return false;
  }
}
