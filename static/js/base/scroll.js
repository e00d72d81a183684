// bring scrolls a box sideways to where something in it is in sight, beside the column that stays.
export function bring(box, what) {
  const cell = what?.closest("li");
  if (!cell?.offsetWidth) return;
  const lanes = box.querySelector(".stay").offsetWidth, wide = cell.offsetWidth;
  const whole = (left) => Math.ceil(left / wide) * wide; // no step is half under the lanes
  if (cell.offsetLeft < box.scrollLeft + lanes) box.scrollLeft = whole(cell.offsetLeft - lanes);
  else if (cell.offsetLeft + wide > box.scrollLeft + box.clientWidth) box.scrollLeft = Math.min(whole(cell.offsetLeft - box.clientWidth / 2), cell.offsetLeft - lanes);
}

// showCurrentRows scrolls each list of steps until its current row is in sight, with its neighbours.
export function showCurrentRows() {
  for (const list of document.querySelectorAll(".step-rows,.beats")) {
    const row = list.querySelector("[aria-current]")?.closest("li");
    if (!row?.offsetHeight) continue;
    const margin = Math.max(0, Math.min(row.offsetHeight, (list.clientHeight - row.offsetHeight) / 2));
    list.scrollTop = Math.min(Math.max(list.scrollTop, row.offsetTop + row.offsetHeight + margin - list.clientHeight), row.offsetTop - margin);
  }
}

const findHints = () => [...document.querySelectorAll(".hints > li")];
let hintCount = findHints().length;

/** Scrolls to a task's hint if the player has just taken it. On a phone, what is above it gives way to the diagram. */
export function showNewHint() {
  const hints = findHints();
  const block = matchMedia("(max-width: 700px)").matches ? "start" : "nearest";
  if (hints.length > hintCount) hints.at(-1)?.scrollIntoView({ block });
  hintCount = hints.length;
}

// On a phone these buttons stay in sight while the diagram scrolls, and the page that follows begins at its top.
addEventListener("click", ({ target }) => {
  if (target instanceof Element && target.matches("#start-again, a#look-ahead")) document.querySelector(".panes")?.scrollTo(0, 0);
});
