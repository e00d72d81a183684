// While Play shows the premise, each word that names a part of the diagram lights up with that part, at about
// the time that it is read.
import { shownPremiseSelector } from "./caption.js";

/** @type {ReturnType<typeof setTimeout>[]} */
const cueTimers = [];

/**
 * Returns the words of a text, in lower case and in the singular.
 * @param {string | null | undefined} text
 */
const stemsOf = (text) => (text?.toLowerCase().match(/\p{L}+/gu) ?? []).map((word) => word.replace(/s$/, ""));

/**
 * Returns the parts of the diagram that some words name: nodes, or else places by their title, or else
 * slots by their heads.
 * @param {string} word
 * @param {string} [next] the word after it, which tells "snapshot provider" from "snapshot"
 */
function partsNamed(word, next) {
  const all = (/** @type {string} */ selector) =>
    [...document.querySelectorAll(`.stage ${selector}`)].filter((part) => part.getClientRects().length);
  const title = (/** @type {Element} */ place) => stemsOf(place.querySelector("ul")?.getAttribute("aria-label"));
  const isDistinct = word.length > 4; // "on" and "has" are in titles, too
  const candidates = [
    all(".node").filter((node) => stemsOf(node.getAttribute("aria-label"))[0] === word),
    all(".place").filter((place) => title(place).join() === `${word},${next}`),
    all(".place").filter((place) => title(place).at(-1) === word),
    all(".heads > span")
      .filter((head) => !head.closest(".entries") && stemsOf(head.textContent)[0] === word)
      .flatMap(slotsUnder),
    all(".place").filter((place) => isDistinct && title(place)[0] === word),
  ];
  return candidates.find((parts) => parts.length) ?? [];
}

/**
 * Returns the slots of all replicas that stand under a head, or under the name of a group of heads.
 * @param {Element} head
 */
function slotsUnder(head) {
  const { left, right } = head.getBoundingClientRect();
  return [...(head.closest(".column")?.querySelectorAll(".thing") ?? [])].filter((slot) => {
    const box = slot.getBoundingClientRect();
    const middle = box.left + box.width / 2;
    return left < middle && middle < right;
  });
}

/**
 * Marks some elements, and no others.
 * @param {Element[]} named
 */
function highlightOnly(named) {
  for (const element of document.querySelectorAll(".is-named")) element.classList.remove("is-named");
  for (const element of named) element.classList.add("is-named");
}

/**
 * Finds the words of a text that name a part for the first time, and wraps each in an element. It returns each word's
 * position in the text, with the elements to highlight.
 * @param {Element} text
 * @returns {{position: number, named: Element[]}[]}
 */
function findCues(text) {
  const found = [];
  const seen = new Set();
  const walker = document.createTreeWalker(text, NodeFilter.SHOW_TEXT);
  const pieces = [];
  while (walker.nextNode()) pieces.push(/** @type {Text} */ (walker.currentNode));
  let position = 0;
  for (const piece of pieces) {
    const words = piece.data.split(/(\p{L}+)/u); // words have the odd indexes, and what separates them the even ones
    const fragments = [];
    for (const [i, word] of words.entries()) {
      const named = i % 2 ? partsNamed(stemsOf(word)[0], stemsOf(words[i + 2])[0]) : [];
      const isFirst = named.length > 0 && !seen.has(named[0]);
      if (isFirst) {
        const span = Object.assign(document.createElement("span"), { textContent: word });
        found.push({ position, named: [span, ...named] });
        fragments.push(span);
      } else {
        fragments.push(word);
      }
      seen.add(named[0]);
      position += word.length;
    }
    piece.replaceWith(...fragments);
  }
  return found;
}

/**
 * Highlights, one after the other, the parts of the diagram that the premise names. It does nothing without a premise.
 * @param {number} time the milliseconds for which it stays
 */
export function highlightPremiseWords(time) {
  const premise = document.querySelector(`[data-premise] ${shownPremiseSelector()}`);
  if (!premise) return;
  const length = premise.textContent?.length ?? 1;
  const found = findCues(premise);
  // Each highlight stays for an eighth of the time if it can. Otherwise that of a word before another would only flash.
  const shortest = time / Math.max(8, found.length + 1);
  let due = -shortest;
  for (const [i, { position, named }] of found.entries()) {
    const whenRead = (time * position) / length;
    const latest = time - (found.length - i) * shortest; // leaves time for the remaining words
    due = Math.min(Math.max(due + shortest, whenRead), latest);
    cueTimers.push(setTimeout(() => highlightOnly(named), due));
  }
}

/** Removes the premise from the headline, and ends its highlights. */
export function endPremise() {
  if (!document.documentElement.hasAttribute("data-premise")) return;
  for (const cue of cueTimers.splice(0)) clearTimeout(cue);
  highlightOnly([]);
  document.documentElement.removeAttribute("data-premise");
}
