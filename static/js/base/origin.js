// Without --base and --site, the server guesses its address from the request. Behind a proxy or a forwarded port that
// guess is wrong, so this script puts the browser's origin into the links that a reader passes on.
import { root } from "./page.js";

const isOnLoopback = /^(127(\.\d+){3}|\[::1\]|(.+\.)?localhost)$/.test(location.hostname);

/** Returns the origins that the server has guessed wrongly. */
function findWrongOrigins() {
  const { guessedOrigin, networkOrigin } = root.dataset;
  // A teacher on loopback invites to the server's network address, since no student can open the teacher's origin.
  const guesses = isOnLoopback ? [guessedOrigin] : [guessedOrigin, networkOrigin];
  return guesses.filter((guess) => guess && guess !== location.origin);
}

const wrongOrigins = findWrongOrigins();

/**
 * Returns a text whose links to this server have the browser's origin.
 * @param {string} text
 */
export function withBrowserOrigin(text) {
  let corrected = text;
  for (const wrong of wrongOrigins) corrected = corrected.replaceAll(`${wrong}/`, `${location.origin}/`);
  return corrected;
}

/**
 * Returns a paragraph that advises the flag --base.
 * @param {string} purpose begins the sentence
 */
function createBaseAdvice(purpose) {
  const flag = Object.assign(document.createElement("code"), {
    textContent: `--base ${location.origin}`,
    translate: false,
  });
  const advice = Object.assign(document.createElement("p"), { className: "small dim base-advice" });
  advice.append(`${purpose}, start the server with `, flag);
  return advice;
}

/**
 * Corrects a link that is shown as text, and removes its QR code.
 * @param {Element} line
 */
function correctShownLink(line) {
  const text = line.firstChild;
  const link = text?.textContent ?? "";
  if (!text || withBrowserOrigin(link) === link) return;
  text.textContent = withBrowserOrigin(link);
  if (line.matches(".paper")) return;
  line.parentElement?.querySelector(".qr")?.remove();
  (line.parentElement?.querySelector("#came-in") ?? line).after(createBaseAdvice("For a QR code"));
}

/**
 * Corrects the links in HTML from the server. Call it once for each piece of HTML.
 * @param {ParentNode} html
 */
export function correctLinks(html) {
  if (wrongOrigins.length === 0) return;
  for (const field of html.querySelectorAll("input.copy, textarea.copy")) {
    const { defaultValue } = /** @type {HTMLInputElement} */ (field);
    Object.assign(field, { defaultValue: withBrowserOrigin(defaultValue) });
  }
  for (const line of html.querySelectorAll(".join, #handover-link, p.paper")) correctShownLink(line);
  for (const warning of html.querySelectorAll("[data-only-here]")) warning.remove();
  html.querySelector("#share .copyline.first")?.after(createBaseAdvice("To get this address into saved files too"));
}

correctLinks(document);
