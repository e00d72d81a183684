// Plays the run on the start page once, up to its failure. The server has drawn each key event into a
// template. With reduced motion, the failure stays until the reader presses Play.
import { afterPress } from "./press.js";
import { slide } from "./stage.js";
import { showTrips } from "./trips.js";

const pace = 2500; // milliseconds for an event, with its caption

const frames = /** @type {HTMLTemplateElement[]} */ ([...document.querySelectorAll("#demo template")]);
const button = /** @type {HTMLElement} */ (document.getElementById("demo-play"));
const last = frames.length - 1;

let shown = last;
/** @type {ReturnType<typeof setInterval> | undefined} */
let timer;

/** @param {number} step */
function show(step) {
  const frame = frames[step];
  if (!frame) return;
  shown = step;
  slide(() => document.getElementById("demo-frame")?.replaceChildren(frame.content.cloneNode(true)));
  showTrips(true);
  if (step === last) pause();
}

function play() {
  timer = setInterval(() => document.hidden || afterPress(() => timer && show(shown + 1)), pace);
  button.textContent = "Pause";
  if (shown === last) show(0);
}

function pause() {
  clearInterval(timer);
  timer = undefined;
  button.textContent = shown === last ? "Replay" : "Play";
}

button.hidden = false;
button.addEventListener("click", () => (timer ? pause() : play()));

// On a phone the stage is below the first screen, so it waits until it is seen.
const sight = new IntersectionObserver((entries) => {
  if (!entries.some((entry) => entry.isIntersecting)) return;
  sight.disconnect();
  if (!timer && shown === last) play();
}, { threshold: 0.5 });
if (!matchMedia("(prefers-reduced-motion: reduce)").matches) sight.observe(/** @type {Element} */ (document.getElementById("demo-frame")));
