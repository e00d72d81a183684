// On a phone, the boxes of the nodes stand in a row that scrolls sideways.

/** Scrolls that row to the node whose event comes next in the run. */
export function showNextActor() {
  const box = document.querySelector(".dock .planned")?.closest(".row");
  const dock = box?.parentElement;
  if (!box || !dock || dock.scrollWidth <= dock.clientWidth) return;
  const inner = box.getBoundingClientRect();
  const outer = dock.getBoundingClientRect();
  if (inner.left < outer.left || inner.right > outer.right) dock.scrollLeft += (inner.left + inner.right - outer.left - outer.right) / 2;
}

/** Returns the row of buttons that stays at the foot of the diagram, if there is one. */
export function findDock() {
  const bars = [...document.querySelectorAll("#board :is(.dock, .turns)")];
  return bars.find((bar) => bar.clientHeight && getComputedStyle(bar).position === "sticky");
}

/** Lifts the note on the patch's limit above that row, so that it covers no button. */
export function liftLimit() {
  const limit = document.getElementById("verdict-limit");
  limit?.style.setProperty("--dock-height", `${findDock()?.clientHeight ?? 0}px`);
}

showNextActor();
liftLimit();
for (const type of ["change", "resize"]) addEventListener(type, liftLimit, { capture: true });
addEventListener("change", ({ target }) => target instanceof Element && target.id === document.getElementById("show-events")?.getAttribute("for") && showNextActor());
