// Slides the things of a stage from where they were to where they are. The server has drawn both
// states, so a step never waits for this, and a later step takes over wherever a thing is.

const durations = { step: 380, narrated: 850 }; // milliseconds
const widestSlidingSlot = 110; // pixels; a wider one would hide its neighbours in the row
const easing = "cubic-bezier(.2,.7,.3,1)";

/**
 * The animations of the last step. Asking each thing for its own would cost a fifth of a step.
 * @type {Animation[]}
 */
const running = [];

/**
 * Returns the name under which an element of a stage is remembered.
 * @param {Element} element
 * @param {string | undefined} id
 */
const nameOf = (element, id) => `${element.closest("[data-stage]")?.getAttribute("data-stage")} ${id}`;

/**
 * Returns the elements that match a selector and are displayed, with their boxes.
 * @param {string} selector
 * @returns {[HTMLElement, DOMRect][]}
 */
function measure(selector) {
  const elements = /** @type {HTMLElement[]} */ ([...document.querySelectorAll(selector)]);
  return elements.filter((element) => element.offsetWidth).map((element) => [element, element.getBoundingClientRect()]);
}

/** Returns the entries of all logs. A step keeps their number and their order. */
const logEntries = () => [...document.querySelectorAll(".stage .entries .thing")];

/**
 * Returns the colour of an entry, or that of the page if it has no fill.
 * @param {Element} entry
 */
function fillOf(entry) {
  const colour = getComputedStyle(entry).backgroundColor;
  return colour === "rgba(0, 0, 0, 0)" ? "var(--panel)" : colour;
}

/** Returns where the stages stand. If that changes, as side by side, their things have not moved by themselves. */
const stageFrames = () => `${scrollY} ${measure(".stage").map(([, box]) => [box.left, box.width])} ${document.querySelectorAll(".stage").length}`;

/**
 * Calls change, which replaces the page's stages, and animates the difference.
 * @param {() => void} change
 */
export function slide(change) {
  if (matchMedia("(prefers-reduced-motion: reduce)").matches || document.hidden) return change();
  const before = new Map(measure(".stage [data-id], .stage .node").map(([element, box]) => [nameOf(element, element.dataset.id ?? element.dataset.node), box]));
  const fills = logEntries().map(fillOf);
  for (const animation of running.splice(0)) animation?.cancel();
  const frame = stageFrames();
  change();
  if (stageFrames() !== frame) return;
  const entries = logEntries();
  const duration = document.documentElement.matches("[data-narrates]:not([data-passing])") ? durations.narrated : durations.step;
  for (const [thing, now] of measure(".stage .thing[data-id], .stage .thing.changed")) {
    const isNew = thing.classList.contains("changed");
    const own = before.get(nameOf(thing, thing.dataset.id));
    const source = isNew ? before.get(nameOf(thing, thing.dataset.from)) : undefined;
    const was = own ?? source;
    const dx = was ? was.left + was.width / 2 - now.left - now.width / 2 : 0;
    const dy = was ? was.top + was.height / 2 - now.top - now.height / 2 : 0;
    const wouldCover = now.width > widestSlidingSlot && thing.closest(".column .slots") !== null;
    // A log is one bar, so its entries fill where they are, over their old colour.
    if (thing.closest(".entries")) {
      const old = fills[entries.indexOf(thing)];
      if (isNew && old) running.push(thing.animate({ boxShadow: [`inset ${-now.width}px 0 ${old}`, `inset 0 0 ${old}`] }, { duration, easing }));
    } else if (Math.hypot(dx, dy) > 1 && !wouldCover) running.push(thing.animate({ translate: [`${dx}px ${dy}px`, "0 0"], zIndex: [5, 5] }, { duration, easing }));
    else if (isNew) running.push(thing.animate({ scale: [0.9, 1] }, { duration, easing }));
  }
  for (const wire of document.querySelectorAll(".stage :is(.wires>g, .wire)")) wire.animate({ opacity: [0, 1] }, { duration, easing });
  for (const [message, now] of measure(".stage .message")) {
    // A message to a node that is not drawn stands at its sender, whose name it would only cover.
    if (message.closest(".row")?.querySelector(".node")?.getAttribute("data-node") === message.dataset.sender) continue;
    const sender = before.get(nameOf(message, message.dataset.sender)) ?? now;
    const dy = sender.top + sender.height / 2 - now.top - now.height / 2;
    running.push(message.animate({ translate: [`0 ${dy}px`, "0 0"] }, { duration: 1.5 * duration, easing: "ease-in-out" }));
  }
}
