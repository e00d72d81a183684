// Dragging a key event by its dot or its name. That opens its strips, and then chooses the moment under the pointer.
// Where the event cannot happen, it stays in its place, and dropping it follows the strip's link there.
import { clickControl, makeFinder } from "../base/locate.js";
import { enqueue, isBehind } from "../navigation/navigation.js";
import { endPress } from "../base/press.js";
import { slideScale } from "../base/slide.js";
import { blockedLinkAt, chooseMoment, isMovingEvent, momentAt } from "./strips.js";

const slack = 6; // pixels that the pointer may move within a click

/**
 * @typedef {object} Drag
 * @property {HTMLElement} label
 * @property {number} from where the pointer went down
 * @property {number} x where it is
 * @property {"pressed" | "opening" | "moving"} phase
 * @property {boolean} isReleased
 */

/** @type {Drag | null} */
let drag = null;
let endedAt = -Infinity;

const movedLabel = () => document.getElementById("moved-event");

/**
 * Asks for the strips of a label. While other strips are open, its link already leads to them.
 * @param {Element | null} label
 */
function openStrips(label) {
  if (!(label instanceof HTMLElement)) return;
  const bar = label.closest("#schedule");
  const link = document.createElement("a");
  const strip = bar?.getAttribute("data-drags") === "patched" ? ".patched" : "";
  link.setAttribute("href", label.getAttribute("href") + (movedLabel() ? "" : `&i=${label.dataset.step}${strip}`));
  bar?.append(link);
  link.click();
  link.remove();
}

/**
 * Draws a label with its middle at a position in the window, as far as its lane goes.
 * @param {HTMLElement} label
 * @param {number} x
 */
function drawAt(label, x) {
  label.style.translate = "";
  const own = label.getBoundingClientRect();
  const lane = label.closest(".lines")?.getBoundingClientRect() ?? own;
  const middle = Math.max(lane.left, Math.min(x, lane.right));
  label.style.translate = `${(middle - own.left - own.width / 2) / slideScale()}px`;
}

/**
 * Marks the link that a drop would follow. :hover does not work while the pointer is captured.
 * @param {Element} [block]
 */
function markDropTarget(block) {
  for (const link of document.querySelectorAll("[data-blocked]")) link.toggleAttribute("data-aimed", link === block);
}

function endDrag() {
  markDropTarget();
  for (const label of [drag?.label, movedLabel()]) label?.removeAttribute("style");
  drag = null;
}

/** Lets the event follow the pointer. Call it when the pointer has moved, and when a page has been morphed in. */
export function followDrag() {
  if (!drag || drag.phase === "pressed") return;
  if (drag.phase === "opening" && isBehind()) return drawAt(drag.label, drag.x);
  const label = movedLabel();
  if (!label) return endDrag(); // the page says why it cannot move
  drag.phase = "moving";
  drawAt(label, drag.x);
  if (!drag.isReleased) chooseMomentAt(drag.x, false);
}

/**
 * Chooses the moment at a position in the window.
 * @param {number} x
 * @param {boolean} isDropped
 */
function chooseMomentAt(x, isDropped) {
  const strip = document.querySelector("[data-moment][aria-current]")?.closest(".moments");
  const block = blockedLinkAt(strip, x);
  markDropTarget(block);
  if (!block) chooseMoment(momentAt(strip, x));
  else if (isDropped) clickControl(block);
  else chooseMoment(strip?.querySelector("[data-own]") ?? undefined);
}

/**
 * The drop is an input of its own, so it also counts if the strips have not arrived yet.
 * @param {Drag} dropped
 */
function enqueueDrop(dropped) {
  function act() {
    chooseMomentAt(dropped.x, true);
    if (drag === dropped || !drag) endDrag();
  }
  enqueue({ act, joins: isMovingEvent });
}

addEventListener("pointerdown", ({ target, button, clientX }) => {
  endDrag();
  const label = target instanceof Element && target.closest(".key-event");
  if (button || !(label instanceof HTMLElement)) return;
  if (!label.matches(":is([data-drags], .has-strips) a.key-event, #moved-event")) return;
  drag = { label, from: clientX, x: clientX, phase: "pressed", isReleased: false };
});

addEventListener("pointermove", ({ clientX, pointerId, buttons }) => {
  if (!drag || drag.isReleased || !buttons) return;
  drag.x = clientX;
  if (drag.phase === "pressed" && Math.abs(clientX - drag.from) > slack) {
    document.getElementById("schedule")?.setPointerCapture(pointerId); // the label itself is about to be replaced
    drag.phase = drag.label === movedLabel() ? "moving" : "opening";
    const find = makeFinder(drag.label);
    if (drag.phase === "opening") enqueue({ act: () => openStrips(find()) });
    endPress();
  }
  followDrag();
});

addEventListener("pointerup", ({ timeStamp }) => {
  if (!drag || drag.phase === "pressed") return endDrag();
  drag.isReleased = true;
  endedAt = timeStamp;
  enqueueDrop(drag);
});

addEventListener("pointercancel", endDrag);
addEventListener("dragstart", (event) => drag && event.preventDefault());
// The click that ends a drag must not follow the label's link.
addEventListener("click", (event) => event.isTrusted && event.timeStamp === endedAt && event.preventDefault(), true);
