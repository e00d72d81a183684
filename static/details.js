// The tabs under the stage, of which one is open at a time.
import { view } from "./page.js";

let asked = view().dataset.tab; // the tab, or the fold in a tab, that the address is about

addEventListener("click", (e) => {
  if (e.target.matches?.(".explained[popover]")) e.target.hidePopover();
  const link = e.target.closest?.("a.opens");
  if (!link) return;
  e.preventDefault();
  const tab = view().querySelector(link.getAttribute("href")).parentElement;
  tab.open = true;
  const answers = tab.querySelector(".explained");
  if (answers && answers.querySelectorAll(".pseudocode").length < 2 && !isInSight(answers) && "popover" in answers && matchMedia("(min-width:1001px) and (min-height:481px)").matches) return lift(answers, link);
  tab.firstElementChild.focus({ preventScroll: true });
  (answers ?? tab.lastElementChild).scrollIntoView({ block: "nearest" });
});

const isInSight = (part) => part.getBoundingClientRect().bottom <= document.getElementById("board").getBoundingClientRect().bottom + 1;

// lift shows the answer in place of the bar and the headline, so that the stage need not scroll away.
function lift(answers, link) {
  document.documentElement.style.setProperty("--above", `${document.getElementById("board").getBoundingClientRect().top}px`);
  answers.popover = "auto";
  answers.tabIndex = -1;
  answers.showPopover();
  answers.focus({ preventScroll: true });
  answers.addEventListener("toggle", function lower({ newState }) {
    if (newState === "open") return;
    answers.removeEventListener("toggle", lower);
    if (document.activeElement === document.body || answers.contains(document.activeElement)) link.focus({ preventScroll: true });
    answers.removeAttribute("popover");
  });
}

// unfold opens the tab that a new address is about.
export function unfold() {
  const id = view().dataset.tab, part = id !== asked && id !== view().querySelector(".tab")?.id && document.getElementById(id);
  if (part) part.open = part.closest(".tab").open = true;
  asked = id;
}
