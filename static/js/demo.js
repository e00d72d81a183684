// Plays the run on the start page once. The server has drawn each key event into a template, and the page
// begins with the outcome. With reduced motion, the outcome stays until the reader clicks Play.
import { finishMotion, showStep } from "./motion/motion.js";
import {
  advanceAfter,
  allowsMotion,
  attachToPlayer,
  isPlaying,
  prepareStep,
  showPlayerState,
  startPlaying,
  stopPlaying,
} from "./play/player.js";
import { afterPress } from "./base/press.js";

const stepTime = 2500; // milliseconds for an event, with its caption

const frameBox = /** @type {HTMLElement} */ (document.getElementById("demo-frame"));
const templates = /** @type {HTMLTemplateElement[]} */ ([...document.querySelectorAll("#demo template")]);
const frameSources = [...templates.map((template) => template.content), frameBox];
const frames = frameSources.map((source) => [...source.children].map(cloneDeep));
const captions = [...document.querySelectorAll("#demo-captions > p")];
const playButton = /** @type {HTMLElement} */ (document.getElementById("demo-play"));
const lastStep = frames.length - 1;

let shownStep = lastStep;
let hasBegun = false;

/** @type {import("./play/player.js").Steps} */
const demoSteps = {
  button: () => playButton,
  isAtEnd: () => hasBegun && shownStep === lastStep,
  play() {
    startPlaying(demoSteps);
    if (shownStep === lastStep) playStep(0);
    else advanceAfter(stepTime);
  },
  jump: () => drawStep(shownStep === lastStep ? 0 : shownStep + 1),
  advance: () => afterPress(() => isPlaying(demoSteps) && playStep(shownStep + 1)),
  isAside: true,
};

/** @param {Node} node */
function cloneDeep(node) {
  return node.cloneNode(true);
}

/** @param {number} step */
function drawStep(step) {
  const frame = frames[step];
  if (!frame) return;
  showStep(() => frameBox.replaceChildren(...frame.map(cloneDeep)), step - shownStep);
  for (const [i, caption] of captions.entries()) caption.classList.toggle("current", i === step);
  shownStep = step;
  hasBegun = true;
  showPlayerState();
}

/** @param {number} step */
function playStep(step) {
  prepareStep(step < lastStep ? stepTime : 0);
  drawStep(step);
  if (step < lastStep) advanceAfter(stepTime);
  else stopPlaying();
}

attachToPlayer(demoSteps);
playButton.hidden = false;
playButton.addEventListener("click", finishMotion, { capture: true }); // before the click starts a step

// On a phone the stage is below the first screen, so it waits until it is seen.
const sightObserver = new IntersectionObserver(
  (entries) => {
    if (!entries.some((entry) => entry.isIntersecting)) return;
    sightObserver.disconnect();
    if (!hasBegun) demoSteps.play();
  },
  { threshold: 0.5 },
);
if (allowsMotion()) sightObserver.observe(frameBox);
