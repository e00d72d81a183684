// Has each step read aloud, and after a change of versions also how the run ends with them.
import { view } from "../base/page.js";

const selectedEnding = () => view()?.querySelector(".ending.selected>:first-child");

/** @param {string} address */
const versionsKeyOf = (address) =>
  `${new URLSearchParams(address.split("?")[1]).get("v")}${selectedEnding()?.firstElementChild?.textContent}`;

let announcedVersions = versionsKeyOf(view()?.dataset.run ?? document.documentElement.dataset.at ?? location.search);
let switchedAt = "";

/** @param {string} address that of the step that is shown */
export function announceStep(address) {
  const say = document.getElementById("say");
  const parts = [view()?.dataset.say];
  const end = selectedEnding();
  // The same step comes again when its searches have ended, and only then has its real ending.
  switchedAt = announcedVersions !== versionsKeyOf(address) || switchedAt === address ? address : "";
  if (end && switchedAt) parts.push(`${end.querySelector("[title]")?.getAttribute("title")}.`);
  announcedVersions = versionsKeyOf(address);
  if (say && say.textContent !== parts.join(" ")) say.textContent = parts.join(" ");
}
