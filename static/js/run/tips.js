// Holds back tips after a click until the pointer moves, so that none covers what the click has changed.

const tremor = 4; // pixels that a resting hand may move
const root = document.documentElement;
let pressedAt = { x: 0, y: 0 };

addEventListener(
  "pointerdown",
  ({ x, y }) => {
    pressedAt = { x, y };
    root.toggleAttribute("data-pointer-rests", true);
  },
  true,
);

addEventListener(
  "pointermove",
  ({ x, y }) => {
    const distance = Math.hypot(x - pressedAt.x, y - pressedAt.y);
    if (distance > tremor) root.removeAttribute("data-pointer-rests");
  },
  true,
);

// A click on an idle button asks why it is idle. The second click of a double click does not.
addEventListener(
  "click",
  ({ target, detail }) => {
    if (detail === 1 && target instanceof Element && target.closest(".idle")) {
      root.removeAttribute("data-pointer-rests");
    }
  },
  true,
);
