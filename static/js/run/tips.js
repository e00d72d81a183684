// Holds back tips after a click until the pointer moves, so that none covers what the click has changed.

const tremor = 4; // pixels that a resting hand may move
const root = document.documentElement;
let pressedAt = { x: 0, y: 0 };

/** @param {PointerEvent} event */
function holdBackTips({ x, y }) {
  pressedAt = { x, y };
  root.toggleAttribute("data-pointer-rests", true);
}

/** @param {PointerEvent} event */
function allowTipsAfterMove({ x, y }) {
  const distance = Math.hypot(x - pressedAt.x, y - pressedAt.y);
  if (distance > tremor) root.removeAttribute("data-pointer-rests");
}

/**
 * A single click on an idle button asks why it is idle, so its tip shows at once.
 * @param {MouseEvent} event
 */
function allowIdleTip({ target, detail }) {
  const isOnIdleButton = target instanceof Element && target.closest(".idle");
  if (detail === 1 && isOnIdleButton) root.removeAttribute("data-pointer-rests");
}

addEventListener("pointerdown", holdBackTips, true);
addEventListener("pointermove", allowTipsAfterMove, true);
addEventListener("click", allowIdleTip, true);
