// Lets a reader select the words of a story. Its rows are links, which a browser would drag instead.

const slack = 4; // pixels that the pointer may move within a click

/** Where the mouse went down on a row. @type {{x: number, y: number} | null} */
let pressedAt = null;

/** @param {MouseEvent} event */
function allowSelection({ target, x, y }) {
  const row = target instanceof Element && target.closest(".beat");
  pressedAt = row ? { x, y } : null;
  if (!(row instanceof HTMLElement)) return;
  row.draggable = false;
  row.style.userSelect = "text";
  row.getBoundingClientRect(); // applies the style now, before the browser chooses between dragging and selecting
}

/**
 * Keeps the click that ends a selection from following the row's link.
 * @param {MouseEvent} event
 */
function dropSelectingClick(event) {
  const distance = pressedAt ? Math.hypot(event.x - pressedAt.x, event.y - pressedAt.y) : 0;
  pressedAt = null;
  const hasDragged = event.detail > 0 && distance > slack;
  if (!hasDragged || getSelection()?.isCollapsed !== false) return;
  event.preventDefault();
  event.stopPropagation();
}

addEventListener("mousedown", allowSelection, true);
addEventListener("click", dropSelectingClick, true);
