// Places menus and tips beside their controls. theme.js loads it in a browser without CSS anchors, and scale.js for
// a slide. It sets --menu-inset and --tip-inset, so a rule with an inset of its own still wins.
import { slideScale } from "./slide.js";

const gap = 8; // pixels to the control, and to the edges of the window

/** The control that has last opened a menu, by the menu's ID. @type {Map<string | null, Element>} */
const openers = new Map();
let isScheduled = false;

/** @param {Element} menu */
function openerOf(menu) {
  const all = [openers.get(menu.id), ...document.querySelectorAll(`[popovertarget="${CSS.escape(menu.id)}"]`)];
  return all.find((control) => control?.getClientRects().length && !menu.contains(control));
}

/**
 * Returns the first start at which a length fits into the room, or else the one nearest to the first.
 * @param {number[]} starts
 * @param {number} length
 * @param {number} room
 */
function firstFittingStart(starts, length, room) {
  const last = room - gap - length;
  return starts.find((start) => start >= 0 && start <= last) ?? Math.max(0, Math.min(starts[0], last));
}

/**
 * Returns the corner from which a fixed child of an element is measured. It need not be that of the
 * window: in older browsers a size container confines its fixed descendants.
 * @param {Element} parent
 */
function originIn(parent) {
  const probe = document.createElement("span");
  probe.style.cssText = "position:fixed;inset:0 auto auto 0;margin:0";
  const corner = parent.appendChild(probe).getBoundingClientRect();
  probe.remove();
  return corner;
}

/**
 * Puts a box under a control, or above it if only that fits.
 * @param {HTMLElement} owner the menu, or the element whose ::after is the tip
 * @param {string} property
 * @param {Element} control
 * @param {number} width
 * @param {number} height
 */
function placeBeside(owner, property, control, width, height) {
  const at = control.getBoundingClientRect();
  const scale = slideScale();
  const room = document.documentElement;
  const left = firstFittingStart([at.left, at.right - width * scale], width * scale, room.clientWidth);
  const top = firstFittingStart([at.bottom + gap, at.top - gap - height * scale], height * scale, innerHeight);
  const isAbovePage = owner.matches(":is(:popover-open)"); // then its inset is in the pixels of the window
  const origin = isAbovePage ? new DOMRect() : originIn(owner);
  const unit = isAbovePage ? 1 : scale;
  owner.style.setProperty(property, `${(top - origin.top) / unit}px auto auto ${(left - origin.left) / unit}px`);
}

/** @param {string} selector */
const findAll = (selector) => /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(selector));

function placeAll() {
  isScheduled = false;
  for (const menu of findAll(".menu:is(:popover-open,.popped)")) {
    const opener = openerOf(menu);
    if (opener) placeBeside(menu, "--menu-inset", opener, menu.offsetWidth, menu.offsetHeight);
  }
  for (const control of findAll(":is(dfn[aria-description],[data-tip]):is(:hover,:focus)")) {
    const tip = getComputedStyle(control, "::after");
    const height = parseFloat(tip.height);
    if (tip.position === "fixed" && height) placeBeside(control, "--tip-inset", control, parseFloat(tip.width), height);
  }
  pageObserver.takeRecords(); // discards the changes just made, which would schedule another run
}

/** Places everything before the next frame is drawn. */
function schedulePlacing() {
  if (!isScheduled) requestAnimationFrame(placeAll);
  isScheduled = true;
}

// A step removes the properties, and a menu that is filled changes its size.
const pageObserver = new MutationObserver(schedulePlacing);
pageObserver.observe(document, { subtree: true, childList: true, attributes: true });
for (const type of ["click", "toggle", "pointerover", "focusin", "scroll", "resize"]) {
  addEventListener(type, schedulePlacing, true);
}

/** @param {Event} event */
function rememberOpener({ target }) {
  const control = target instanceof Element && target.closest("[popovertarget]");
  if (control) openers.set(control.getAttribute("popovertarget"), control);
}

addEventListener("click", rememberOpener, true);
schedulePlacing();
