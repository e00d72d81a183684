// Has each step read aloud, and after a change of versions also how the run ends with them.
import { view } from "../base/page.js";

const ending = () => view()?.querySelector(".ending.selected>:first-child");

/** @param {string} address */
const versionsAt = (address) =>
  `${new URLSearchParams(address.split("?")[1]).get("v")}${ending()?.firstElementChild?.textContent}`;

let announced = versionsAt(view()?.dataset.run ?? document.documentElement.dataset.at ?? location.search);
let switchedAt = "";

/** @param {string} address that of the step that is shown */
export function announce(address) {
  const say = document.getElementById("say");
  const parts = [view()?.dataset.say];
  const end = ending();
  // The same step comes again when its searches have ended, and only then has its real ending.
  switchedAt = announced !== versionsAt(address) || switchedAt === address ? address : "";
  if (end && switchedAt) parts.push(`${end.querySelector("[title]")?.getAttribute("title")}.`);
  announced = versionsAt(address);
  if (say && say.textContent !== parts.join(" ")) say.textContent = parts.join(" ");
}
