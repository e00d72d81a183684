// Plays the run on the start page once. The server has drawn each key event into a template, and the page
// begins with the outcome. With reduced motion, the outcome stays until the reader clicks Play.
import { finishMotion, showStep } from "./motion/motion.js";
import { allowsMotion, attach, isPlaying, prepareStep, showState, start, stop, wait } from "./play/player.js";
import { afterPress } from "./base/press.js";

const pace = 2500; // milliseconds for an event, with its caption

const view = /** @type {HTMLElement} */ (document.getElementById("demo-frame"));
const templates = /** @type {HTMLTemplateElement[]} */ ([...document.querySelectorAll("#demo template")]);
const frames = [...templates.map((template) => template.content), view].map((frame) => [...frame.children].map(copyOf));
const captions = [...document.querySelectorAll("#demo-captions > p")];
const button = /** @type {HTMLElement} */ (document.getElementById("demo-play"));
const last = frames.length - 1;

let shown = last;
let hasBegun = false;

/** @type {import("./play/player.js").Steps} */
const demo = {
  button: () => button,
  isAtEnd: () => hasBegun && shown === last,
  play() {
    start(demo);
    if (shown === last) playStep(0);
    else wait(pace);
  },
  jump: () => show(shown === last ? 0 : shown + 1),
  advance: () => afterPress(() => isPlaying(demo) && playStep(shown + 1)),
  isAside: true,
};

/** @param {Node} node */
function copyOf(node) {
  return node.cloneNode(true);
}

/** @param {number} step */
function show(step) {
  const frame = frames[step];
  if (!frame) return;
  showStep(() => view.replaceChildren(...frame.map(copyOf)), step - shown);
  for (const [i, caption] of captions.entries()) caption.classList.toggle("current", i === step);
  shown = step;
  hasBegun = true;
  showState();
}

/** @param {number} step */
function playStep(step) {
  prepareStep(step < last ? pace : 0);
  show(step);
  if (step < last) wait(pace);
  else stop();
}

attach(demo);
button.hidden = false;
button.addEventListener("click", finishMotion, { capture: true }); // before the click starts a step

// On a phone the stage is below the first screen, so it waits until it is seen.
const sight = new IntersectionObserver(
  (entries) => {
    if (!entries.some((entry) => entry.isIntersecting)) return;
    sight.disconnect();
    if (!hasBegun) demo.play();
  },
  { threshold: 0.5 },
);
if (allowsMotion()) sight.observe(view);
