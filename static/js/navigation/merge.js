// Makes the page equal to another step. Most elements differ only in attributes and texts, which are set directly.
// Only the few whose children differ go to Idiomorph, which takes long to search for their counterparts.
import { Idiomorph } from "./idiomorph.js";

/**
 * @typedef {object} Rules Idiomorph's callbacks. They may be called more than once for a node.
 * @property {(old: Element, now: Element) => boolean} beforeNodeMorphed
 * @property {(name: string, old: Element, how: string) => boolean} beforeAttributeUpdated
 *
 * @typedef {[old: Element, now: Element]} Pair
 */

/**
 * Reports whether two elements have the same kinds of children in the same order. A field has more state than that.
 * @param {Element} old
 * @param {Element} now
 */
function linesUp(old, now) {
  if (old.matches("input,select,textarea,template")) return false;
  let a = /** @type {Element | null} */ (old.firstChild);
  let b = /** @type {Element | null} */ (now.firstChild);
  while (a && b && a.nodeName === b.nodeName && a.id === b.id) {
    a = /** @type {Element | null} */ (a.nextSibling);
    b = /** @type {Element | null} */ (b.nextSibling);
  }
  return !a && !b;
}

/**
 * Copies attributes and texts as far as two trees line up, and returns the pairs that do not.
 * @param {Element} old
 * @param {Element} now
 * @param {Rules} rules
 * @returns {Pair[]}
 */
function copyInPlace(old, now, rules) {
  if (!rules.beforeNodeMorphed(old, now)) return [];
  if (!linesUp(old, now)) return [[old, now]];
  for (const name of [...now.getAttributeNames(), ...old.getAttributeNames()]) {
    const value = now.getAttribute(name);
    if (value === old.getAttribute(name)) continue;
    if (!rules.beforeAttributeUpdated(name, old, value === null ? "remove" : "update")) continue;
    if (value === null) old.removeAttribute(name);
    else old.setAttribute(name, value);
  }
  return [...old.childNodes].flatMap((child, i) => {
    const successor = now.childNodes[i];
    if (child instanceof Element) return copyInPlace(child, /** @type {Element} */ (successor), rules);
    if (child.nodeValue !== successor.nodeValue) child.nodeValue = successor.nodeValue;
    return [];
  });
}

/**
 * Reports whether an element moves into a pair from elsewhere in the page. It keeps its focus and what the reader has
 * opened only if Idiomorph sees both of its places.
 * @param {Pair} pair
 */
const gainsElement = ([old, now]) =>
  [...now.querySelectorAll("[id]")].some(({ id }) => !old.contains(document.getElementById(id) ?? old));

/**
 * @param {Element} old
 * @param {Element} now
 * @param {Rules} callbacks
 */
export function merge(old, now, callbacks) {
  const rest = copyInPlace(old, now, callbacks);
  for (const [from, to] of rest.some(gainsElement) ? [[old, now]] : rest) {
    Idiomorph.morph(from, to, { morphStyle: "outerHTML", restoreFocus: true, callbacks });
  }
}
