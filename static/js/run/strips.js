// Dragging along the strips of a moved event, and the arrow keys. Both only choose among the links of the moments.
import { clickControl } from "../base/locate.js";
import { pendingRequest } from "../navigation/navigation.js";

/** @type {Element | null} The strip on which the pointer went down. */
let draggedStrip = null;

/** @param {Element | null | undefined} strip */
const momentsOf = (strip) => [...(strip?.querySelectorAll("[data-moment]") ?? [])];

/** @param {Element | undefined} link */
const hrefOf = (link) => link?.getAttribute("href") ?? "";

/** Reports whether the page of another moment is on its way. */
export const isMovingEvent = () => pendingRequest()?.kind === "moment";

export const hasStrips = () => currentMoment() !== undefined;

function currentMoment() {
  const all = momentsOf(document.getElementById("schedule"));
  return (
    all.find((link) => isMovingEvent() && hrefOf(link) === pendingRequest()?.url) ??
    all.find((link) => link.hasAttribute("aria-current"))
  );
}

/** @param {Element | undefined} link */
export function chooseMoment(link) {
  if (link && hrefOf(link) !== hrefOf(currentMoment())) clickControl(link);
}

/**
 * Returns the moment of a strip that is nearest to a position in the window.
 * @param {Element | null | undefined} strip
 * @param {number} x
 */
export function momentAt(strip, x) {
  /** @param {Element} link */
  const distance = (link) => {
    const { left, right } = link.getBoundingClientRect();
    return Math.max(left - x, x - right);
  };
  return momentsOf(strip).sort((a, b) => distance(a) - distance(b))[0];
}

/**
 * Returns the link of a strip's impossible moments at a position in the window, if it has one there.
 * @param {Element | null | undefined} strip
 * @param {number} x
 */
export function blockedLinkAt(strip, x) {
  if (!strip) return undefined;
  const bounds = strip.getBoundingClientRect();
  const within = Math.max(bounds.left + 1, Math.min(x, bounds.right - 1));
  return [...strip.querySelectorAll("[data-blocked]")].find((link) => {
    const { left, right } = link.getBoundingClientRect();
    return left <= within && within <= right;
  });
}

/**
 * Moves the event by an arrow key.
 * @param {string} key
 */
export function moveByKey(key) {
  const current = currentMoment();
  if (!current) return;
  const strip = current.closest(".moments");
  if (key === "ArrowUp" || key === "ArrowDown") {
    const { left, width } = current.getBoundingClientRect();
    chooseMoment(
      momentAt(key === "ArrowUp" ? strip?.previousElementSibling : strip?.nextElementSibling, left + width / 2),
    );
    return;
  }
  const ahead = key === "ArrowLeft" ? momentsOf(strip).reverse() : momentsOf(strip);
  const next = ahead.slice(ahead.indexOf(current)).find((link) => hrefOf(link) !== hrefOf(current));
  const block = strip?.querySelector("[data-blocked]:focus");
  if (next && !block) chooseMoment(next);
  else focusNeighbour(block ?? current, key === "ArrowLeft" ? -1 : 1);
}

/**
 * Focuses the next link of a strip. Arrow keys do not move the event to an impossible moment, but Enter follows its
 * link.
 * @param {Element} link
 * @param {1 | -1} direction
 */
function focusNeighbour(link, direction) {
  const all = [...(link.closest(".moments")?.querySelectorAll("a") ?? [])];
  const index = all.indexOf(/** @type {HTMLAnchorElement} */ (link));
  all[index + direction]?.focus({ preventScroll: true });
}

addEventListener("pointerdown", ({ target, button }) => {
  const canDrag = !button && target instanceof Element && !target.closest("[data-blocked]");
  draggedStrip = canDrag ? target.closest(".moments") : null;
});
addEventListener("pointermove", ({ buttons, clientX }) => buttons && chooseMoment(momentAt(draggedStrip, clientX)));
addEventListener("dragstart", (event) => draggedStrip && event.preventDefault());
