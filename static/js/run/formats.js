// The run in the formats of Share: copying one, and saving one while a static site still loads its engine.
import { copy, fetchFile, forgetCopies, readInTurn, submittedAddress } from "./copy.js";
import { makeFinder } from "../base/locate.js";
import { say } from "../base/page.js";
import { waitForEngineWithNotice, isEngineLoading } from "../navigation/prerendered.js";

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
    Object.assign(document.createElement("a"), {
      href: URL.createObjectURL(await answer.blob()),
      download: name,
    }).click();
  } catch {
    say("The file was not saved. Try again.");
  } finally {
    pendingFiles.delete(url);
  }
}

/** Returns the address of the text to copy. That is the file of Save, but for Jira and Markdown only a comment. */
const chosenAddress = () =>
  `${submittedAddress(/** @type {HTMLButtonElement} */ (document.getElementById("save")))}&comment=1`;

/** @param {string} url */
async function fetchText(url) {
  document
    .querySelector("#file [role=status]")
    ?.replaceChildren(isEngineLoading() ? "Waiting for the engine…" : "Copying…");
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

// The clipboard does not hold the format that is chosen now.
addEventListener(
  "change",
  ({ target }) => target instanceof Element && target.matches("#file select") && forgetCopies(),
);
