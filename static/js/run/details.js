// The panel beside the stage, and its tabs, of which one is open at a time.

/** @returns {HTMLDetailsElement[]} */
const tabs = () => [...document.querySelectorAll("details.tab")].filter((tab) => tab instanceof HTMLDetailsElement);
const addressedTabID = () => document.getElementById("view")?.dataset.tab ?? "";

let lastAddressedID = addressedTabID(); // the tab, or the fold in a tab, that the address is about
let firstTabID = tabs()[0]?.id;

/** Returns the ID of the open tab. */
export const openTabID = () => tabs().find((tab) => tab.open)?.id;

/**
 * Opens a tab, or a fold and its tab, if the page has it.
 * @param {string} id
 */
export function openTab(id) {
  const part = document.getElementById(id);
  const tab = part?.closest(".tab");
  if (!(part instanceof HTMLDetailsElement && tab instanceof HTMLDetailsElement)) return;
  tab.open = true;
  part.open = true;
}

/**
 * Opens or closes the panel.
 * @param {boolean} isOpen
 */
export function showPanel(isOpen) {
  const box = document.querySelector(".side-open");
  if (box instanceof HTMLInputElement) box.checked = isOpen;
  choosePane(isOpen ? "panel" : "diagram");
}

/**
 * Chooses what a phone shows.
 * @param {"panel" | "diagram"} pane
 */
function choosePane(pane) {
  const choice = document.getElementById(`pane-${pane}`);
  if (choice instanceof HTMLInputElement) choice.checked = true;
}

/**
 * Clicks the control of a shortcut. A control in a closed tab may belong to an earlier step, so then it only opens the
 * tab.
 * @param {HTMLElement} control
 */
export function clickOrRevealControl(control) {
  const tab = control.closest(".tab>div")?.parentElement;
  if (tab) showPanel(true);
  if (tab && (tab.id !== openTabID() || control.closest("[data-stale]"))) openTab(tab.id);
  else control.click();
}

/** Opens the tab that a new address is about. If that is just the first tab, the reader's choice stays open. */
export function openAddressedTab() {
  const id = addressedTabID();
  if ((id !== lastAddressedID && id !== firstTabID) || !openTabID()) openTab(id);
  lastAddressedID = id;
  firstTabID = tabs()[0]?.id;
}

addEventListener("click", (e) => {
  if (!(e.target instanceof Element)) return;
  const tab = e.target.closest(".tab>summary")?.parentElement;
  if (tab instanceof HTMLDetailsElement) {
    // A click on the open tab does not close it. A shortcut's click does, unless the panel itself is closed.
    if (tab.open && (e.isTrusted || !e.target.getClientRects().length)) e.preventDefault();
    showPanel(true);
  } else if (e.target.closest("#show-events")) {
    choosePane("diagram");
  } else if (e.target.closest("[for=pane-panel]")) {
    openTab("why");
  } else if (e.target.closest("a.opens")) {
    e.preventDefault();
    showPanel(true);
    openTab("why");
    const name = document.querySelector("#why>summary");
    if (name instanceof HTMLElement) name.focus({ preventScroll: true });
    document.getElementById("side")?.scrollIntoView({ block: "start" });
  }
});

/**
 * Keeps exactly one tab open. Browsers before 2024 do not close the others by themselves.
 * @param {Event} event
 */
function keepOneTabOpen({ target }) {
  if (!(target instanceof HTMLDetailsElement) || !target.matches(".tab")) return;
  if (target.open) {
    for (const tab of tabs()) tab.open = tab === target;
  } else if (!openTabID()) {
    openTab(tabs()[0].id);
  }
}

addEventListener("toggle", keepOneTabOpen, true);
