// The run in the formats of Share: copying one, and saving one while a static site still loads its engine.
import { copy, fetchFile, forgetCopies, readInTurn, submittedAddress } from "./copy.js";
import { makeFinder } from "../base/locate.js";
import { say } from "../base/page.js";
import { isEngineLoading, waitForEngineWithNotice } from "../navigation/prerendered.js";

/** The addresses of the files that are on their way. A second click does not save one twice. @type {Set<string>} */
const pendingFiles = new Set();

/**
 * Saves a file once the engine is ready. The browser would leave the run for a page that waits.
 * @param {string} url
 */
export async function saveLater(url) {
  if (pendingFiles.has(url)) return;
  pendingFiles.add(url);
  try {
    await waitForEngineWithNotice("file");
    const answer = await fetchFile(url);
    const name = answer.headers.get("Content-Disposition")?.match(/filename="(.+)"/)?.[1] ?? "";
    const link = document.createElement("a");
    link.href = URL.createObjectURL(await answer.blob());
    link.download = name;
    link.click();
  } catch {
    say("The file was not saved. Try again.");
  } finally {
    pendingFiles.delete(url);
  }
}

/** Returns the address of the text to copy. It is the file that Save gives, or a comment for Jira and Markdown. */
const chosenAddress = () =>
  `${submittedAddress(/** @type {HTMLButtonElement} */ (document.getElementById("save")))}&comment=1`;

/** @param {string} url */
async function fetchText(url) {
  const status = isEngineLoading() ? "Waiting for the engine…" : "Copying…";
  document.querySelector("#file [role=status]")?.replaceChildren(status);
  await waitForEngineWithNotice("text");
  return (await fetchFile(url)).text();
}

/**
 * Lays a text over the list of formats, selected, until the reader goes elsewhere.
 * @param {string} text
 */
function offerManualCopy(text) {
  const field = /** @type {HTMLTextAreaElement} */ (document.getElementById("by-hand"));
  Object.assign(field, { value: text, hidden: false });
  field.focus();
  field.select();
}

addEventListener("click", ({ target }) => {
  if (!(target instanceof HTMLButtonElement && target.id === "copy-format")) return;
  copy(target, readInTurn(makeFinder(target), chosenAddress).then(fetchText), offerManualCopy);
});

addEventListener("focusout", ({ target }) => {
  if (!(target instanceof HTMLElement && target.id === "by-hand")) return;
  target.hidden = true;
  forgetCopies();
});

// Once another format is chosen, "Copied" is no longer true.
addEventListener("change", ({ target }) => {
  if (target instanceof Element && target.matches("#file select")) forgetCopies();
});
