// Has a screen reader announce each step. After a switch of versions, it also announces how the run now ends.
import { view } from "../base/page.js";

const selectedEnding = () => view()?.querySelector(".ending.selected>:first-child");

/**
 * Returns a text that changes whenever the reader switches versions.
 * @param {string} address
 */
function versionsKeyOf(address) {
  const versions = new URLSearchParams(address.split("?")[1]).get("v");
  const label = selectedEnding()?.firstElementChild?.textContent;
  return `${versions}${label}`;
}

let announcedVersions = versionsKeyOf(view()?.dataset.run ?? document.documentElement.dataset.at ?? location.search);
let switchedAt = ""; // the address that is shown, if a switch of versions has led to it

/** @param {string} address of the step that is shown */
export function announceStep(address) {
  const say = document.getElementById("say");
  const parts = [view()?.dataset.say];
  const end = selectedEnding();
  // The same step comes again when its searches have ended, and only then has its real ending.
  const hasSwitched = announcedVersions !== versionsKeyOf(address) || switchedAt === address;
  switchedAt = hasSwitched ? address : "";
  if (end && switchedAt) parts.push(`${end.querySelector("[title]")?.getAttribute("title")}.`);
  announcedVersions = versionsKeyOf(address);
  if (say && say.textContent !== parts.join(" ")) say.textContent = parts.join(" ");
}
