// The tabs under the stage, of which one is open at a time.
import { view } from "./page.js";

let asked = view().dataset.tab; // the tab that the address is about

addEventListener("click", (e) => {
  const link = e.target.closest?.("a.opens");
  if (!link) return;
  e.preventDefault();
  const tab = view().querySelector(link.getAttribute("href")).parentElement;
  tab.open = true;
  tab.firstElementChild.focus();
  tab.lastElementChild.scrollIntoView({ block: "nearest" });
});

// unfold opens the tab that a new address is about.
export function unfold() {
  const tab = view().dataset.tab;
  if (tab !== asked && tab && tab !== view().querySelector(".tab")?.id) document.getElementById(tab).open = true;
  asked = tab;
}
