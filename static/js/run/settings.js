// The choices under Settings count only once the reader applies them. Closing the menu takes the others back.

/** @param {Element | null} menu */
const optionsIn = (menu) => [...(menu?.querySelectorAll("option") ?? [])];

/** Lets the next page replace the reader's choices, which they have now applied. */
export function acceptSettings() {
  for (const option of optionsIn(document.getElementById("setup"))) option.defaultSelected = option.selected;
}

/** @param {Event} event */
function dismissSettings(event) {
  const menu = document.getElementById("setup");
  if (event.target !== menu || Reflect.get(event, "newState") !== "closed") return;
  if (menu?.querySelector("#apply[data-pressed]")) return; // that click waits for its turn, and reads the choices then
  for (const option of optionsIn(menu)) option.selected = option.defaultSelected;
}

addEventListener("beforetoggle", dismissSettings, true);
