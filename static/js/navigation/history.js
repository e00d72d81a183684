// The history of the browser. Presses that follow each other at once have one entry, so Back leads
// to where they began. Browsers refuse too many changes, some of them silently. Then the change is
// tried again for a while, and in the end the page is loaded at its address.
import { root } from "../base/page.js";

const together = 400; // milliseconds between two presses of a run
const apart = 350; // between two changes of one entry: browsers allow 100 in 30 seconds
const patience = 900; // for which the address may lag behind

let run = 1, pressed = -Infinity; // of the presses; 0 is no run
let written = 0, wrote = -Infinity; // the run that has the newest entry, and when it was changed
let wanted = null, since = 0, timer; // what the address is to be, and since when

// leaving is set while another page is on its way. What is pressed then must be loaded, too.
let leaving = false;
export const isLeaving = () => leaving;

const carriers = [];

// carryOver registers a function that returns a fragment for the page that load brings, or "".
export const carryOver = (fragment) => carriers.push(fragment);

// kept returns the fragment that stays through steps and loads, or "". keepFragment sets it.
let kept = () => "";
export function keepFragment(fragment) {
  kept = fragment;
}

// rewriteFragment gives the current entry that fragment, in place of any other.
export const rewriteFragment = () => replace(address() + kept());

// load has the browser load an address.
export function load(url) {
  const carried = carriers.map((carrier) => carrier()).find(Boolean) ?? "";
  const fragment = carried ? carried + kept().replace("#", "&") : kept();
  leaving = true;
  if (!fragment || url !== address()) return location.assign(url + fragment);
  drop();
  replace(url + fragment); // to assign only a fragment loads nothing
  location.reload();
}

// takeFragment returns the parameters of the fragment if it has a key, and otherwise null. It
// removes such a fragment, so that the address opens at rest when it is shared or reloaded.
export function takeFragment(key) {
  const parameters = new URLSearchParams(location.hash.slice(1));
  if (!parameters.has(key)) return null;
  rewriteFragment();
  return parameters;
}

function replace(url) {
  try {
    history.replaceState(null, "", url);
  } catch {
    // refused, and not worth another attempt
  }
}

// press counts a press, and gives the number of its run.
export function press(held) {
  const now = performance.now();
  if (!held && now - pressed >= together) run++;
  pressed = now;
  return run;
}

// alone counts a press that has an entry of its own.
export function alone() {
  pressed = -Infinity;
  return ++run;
}

// write changes the address, in a new entry if how is "push" and this is the first press of a run.
export function write(url, how, of = 0) {
  if ("at" in root.dataset) return void (root.dataset.at = url); // in a room the address stays
  const push = how === "push" && of !== written;
  if (push) written = of;
  if (!wanted) since = performance.now();
  wanted = { url, push: push || !!wanted?.push };
  clearTimeout(timer);
  const early = wrote + apart - performance.now();
  if (wanted.push || early <= 0) attempt();
  else timer = setTimeout(attempt, early);
}

// drop forgets what is not written yet: the reader has gone to another entry.
export function drop() {
  clearTimeout(timer);
  wanted = null;
  written = 0; // the next press is the first of a run
}

const address = () => location.pathname + location.search;

function attempt() {
  const { url, push } = wanted;
  try {
    if (push) history.pushState(null, "", url + kept());
    else history.replaceState(null, "", url + kept());
  } catch {
    // refused; the address is still the old one
  }
  if (address() === url) {
    wrote = performance.now();
    wanted = null;
  } else if (performance.now() - since > patience) {
    wanted = null;
    load(url);
  } else {
    timer = setTimeout(attempt, apart / 2);
  }
}

// A page that is left takes its newest address along.
addEventListener("pagehide", () => {
  leaving = false; // a browser may show this page again
  if (wanted) replace(wanted.url + kept());
});
