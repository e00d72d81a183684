// The tabs under the stage. One is open at a time, or all at once if the reader has chosen that.
// theme.js knows the choice before the page is painted.
import { remember, root, view } from "./page.js";

const all = () => "details" in root.dataset;
let asked = view().dataset.tab; // the tab that the address is about

addEventListener("click", (e) => {
  const link = e.target.closest?.("a.opens");
  if (link) {
    e.preventDefault();
    const tab = view().querySelector(link.getAttribute("href")).parentElement;
    tab.open = true;
    tab.firstElementChild.focus();
    tab.lastElementChild.scrollIntoView({ block: "nearest" });
  }
  if (!e.target.closest?.("#all")) return;
  remember("viz.details", root.toggleAttribute("data-details") ? "all" : "few");
  for (const tab of view().querySelectorAll(".tab")) tab.open = tab.id === asked;
  unfold();
});

// unfold opens the tabs that a step has brought, or that its address is about.
export function unfold() {
  document.getElementById("all")?.setAttribute("aria-pressed", `${all()}`);
  for (const tab of view().querySelectorAll(".tab")) {
    if (!all()) tab.setAttribute("name", "tab");
    else if (tab.hasAttribute("name")) {
      tab.removeAttribute("name");
      tab.open = true;
    }
  }
  const tab = view().dataset.tab;
  if (tab !== asked && tab && tab !== "log") document.getElementById(tab).open = true;
  asked = tab;
}
