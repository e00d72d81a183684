// Copying: a button beside each field. Where pages may not write to the
// clipboard, as over plain http, the field is selected, and nothing claims to
// be copied.
import { makeFinder } from "../base/locate.js";
import "../base/origin.js";

/**
 * Calls act when it is the turn of the button that find returns, or abandon if that turn will never come.
 * @typedef {(find: () => Element | null, act: () => void, abandon?: () => void) => void} Schedule
 */

document.documentElement.dataset.copies = "1";

/** @type {Schedule} A page without steps has nothing to wait for. */
let schedule = (_find, act) => act();

/** Makes the buttons wait for their turn. @param {Schedule} takeTurn */
export function copyInTurn(takeTurn) {
  schedule = takeTurn;
}

/**
 * Calls read with a button of the page that is shown at the button's turn. It fails if the click is dropped.
 * @param {() => Element | null} find
 * @param {(button: HTMLButtonElement) => string} read
 * @returns {Promise<string>}
 */
export function readInTurn(find, read) {
  return new Promise((resolve, reject) => {
    const abandon = () => reject(new Error("the page has changed"));
    const act = () => {
      const button = find();
      if (button instanceof HTMLButtonElement) resolve(read(button));
      else abandon();
    };
    schedule(find, act, abandon);
  });
}

/** Takes back what was said about earlier copies, since the clipboard holds only the last one. */
export function forgetCopies() {
  for (const status of document.querySelectorAll("[role=status]")) {
    if (status.matches(".copyline > *") || status.textContent?.startsWith("Copied.")) status.textContent = "";
  }
}

/** Selects the field beside a button, and returns its text. @param {HTMLButtonElement} button */
function selectField(button) {
  const field = /** @type {HTMLInputElement} */ (button.parentElement?.querySelector("input,textarea"));
  field.focus();
  field.select();
  return field.value;
}

/**
 * Copies a text that may come later. Call it during the click.
 * @param {Promise<string>} text
 */
export async function writeClipboard(text) {
  try {
    // Safari allows this only during the click, so the item gets a promise.
    const type = "text/plain";
    const blob = text.then((ready) => new Blob([ready], { type }));
    blob.catch(() => {}); // the caller hears of that through text
    await navigator.clipboard.write([new ClipboardItem({ [type]: blob })]);
  } catch {
    const ready = await text; // an older browser takes no promise
    await navigator.clipboard.writeText(ready);
  }
}

/** Counts the copies that were asked for. One whose text is late must not replace a later one. */
let copies = 0;

/**
 * Copies a text, and says beside the button what became of it. Call it during the click.
 * @param {Element} button
 * @param {Promise<string>} text
 * @param {(text: string) => void} [select] selects the text in a field, if it was not copied
 */
export async function copy(button, text, select) {
  const find = makeFinder(button), number = ++copies;
  const wanted = text.then((ready) => (number === copies ? ready : Promise.reject(new Error("a later copy has replaced it"))));
  forgetCopies();
  let outcome = "Copied.";
  try {
    await writeClipboard(wanted);
  } catch {
    outcome = await wanted.then(select).then(() => "Not copied: the field is selected, press Ctrl+C or ⌘C.", () => "Not copied. Try again.");
  }
  if (number !== copies) return;
  forgetCopies();
  (find() ?? button).parentElement?.querySelector("[role=status]")?.replaceChildren(outcome);
}

addEventListener("click", ({ target }) => {
  const button = target instanceof Element && target.closest("button[data-copy]");
  if (button) copy(button, readInTurn(makeFinder(button), selectField));
});

/**
 * Fetches a file. If the server is busy, it waits as long as that asks, and tries a few more times.
 * @param {string} url
 * @returns {Promise<Response>}
 */
export async function fetchFile(url, retries = 5) {
  const answer = await fetch(url);
  if (answer.ok) return answer;
  if (answer.status !== 503 || retries === 0) throw new Error("no file");
  const asked = answer.headers.get("Retry-After") ?? "";
  const seconds = /^\d+$/.test(asked) ? Number(asked) : 2; // a proxy may send a date, or nothing
  await new Promise((resume) => setTimeout(resume, 1000 * seconds));
  return fetchFile(url, retries - 1);
}

/** Returns the address of the file that a button of Share asks for. @param {HTMLButtonElement} button */
export function submittedAddress(button) {
  const query = new URLSearchParams([...new FormData(button.form ?? undefined)].map(([name, value]) => [name, `${value}`]));
  if (button.name) query.set(button.name, button.value);
  return `${button.formAction}?${query}`;
}

// The button of the picture copies it, or else saves it. Without a script it shows it.
document.documentElement.toggleAttribute("data-copies-pictures", "ClipboardItem" in window && !!navigator.clipboard?.write);

/** @param {string} sentence */
const sayOfPicture = (sentence) => document.getElementById("picture-says")?.replaceChildren(sentence);

addEventListener("click", async (e) => {
  const button = e.target instanceof Element && e.target.closest("#picture");
  if (!(button instanceof HTMLButtonElement) || !button.form) return;
  e.preventDefault();
  copies++;
  sayOfPicture("Drawing it…");
  const picture = readInTurn(makeFinder(button), submittedAddress).then(async (url) => {
    sayOfPicture("Drawing it…"); // a new step has brought its own words
    return (await fetchFile(url)).blob();
  });
  try {
    // Safari allows this only during the click, so the item gets a promise.
    await navigator.clipboard.write([new ClipboardItem({ "image/png": picture })]);
    forgetCopies();
    sayOfPicture("Copied. Paste it into Jira or a chat.");
  } catch {
    const blob = await picture.catch(() => null);
    sayOfPicture(blob ? "Saved as a file, since this browser cannot copy it." : "There is no picture now. Try again.");
    if (blob) Object.assign(document.createElement("a"), { href: URL.createObjectURL(blob), download: button.dataset.name }).click();
  }
}, true);
