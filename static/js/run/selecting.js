// Lets a reader select the words of a story. Its rows are links, which a browser would drag instead.

const slack = 4; // pixels that the pointer may move within a click

/** Where the mouse went down on a row. @type {{x: number, y: number} | null} */
let pressedAt = null;

addEventListener(
  "mousedown",
  ({ target, x, y }) => {
    const row = target instanceof Element && target.closest(".beat");
    pressedAt = row ? { x, y } : null;
    if (!(row instanceof HTMLElement)) return;
    row.draggable = false;
    row.style.userSelect = "text";
    row.getBoundingClientRect(); // the browser decides at once, by the styles that it has computed
  },
  true,
);

// The drag ends in a click, which must not leave the step.
addEventListener(
  "click",
  (e) => {
    const hasSelected =
      pressedAt &&
      e.detail &&
      Math.hypot(e.x - pressedAt.x, e.y - pressedAt.y) > slack &&
      getSelection()?.isCollapsed === false;
    pressedAt = null;
    if (!hasSelected) return;
    e.preventDefault();
    e.stopPropagation();
  },
  true,
);
