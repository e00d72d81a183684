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

showNextActor();
addEventListener("change", ({ target }) => target instanceof Element && target.id === document.getElementById("show-events")?.getAttribute("for") && showNextActor());
