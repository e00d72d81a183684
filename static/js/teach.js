// Offers a teacher the way back to the class of this tab. Choosing a lesson would begin another one.
import { recall } from "./base/page.js";

// The browser's Back may restore the page without running its scripts again.
addEventListener("pageshow", () => {
  const path = recall("viz.class", "sessionStorage"), offer = document.getElementById("own-class");
  if (!path || !offer) return;
  offer.querySelector("a")?.setAttribute("href", path);
  offer.hidden = false;
});
