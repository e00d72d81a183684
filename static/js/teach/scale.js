// Makes a presented page a slide, which has one layout in every window. present.css scales it, and gives the units vw
// and vh the size of the slide. CSS cannot do that for media queries, so this script answers them.
import { isSlide, scaleVariable, slideSize } from "../base/slide.js";
import { root } from "../base/page.js";

const phone = matchMedia("(max-width: 700px), (max-width: 1099px) and (max-height: 480px)");
const sizeCondition = /\((min|max)-(width|height|aspect-ratio): ([^)]+)\)/g;
const slideMeasures = { ...slideSize, "aspect-ratio": slideSize.width / slideSize.height };

/** The media queries that have been answered, each with its original text. @type {Map<MediaList, string>} */
const answeredQueries = new Map();

/**
 * Returns a condition that is true in every window if the slide meets a bound, and otherwise in none.
 * @param {string} _condition
 * @param {"min" | "max"} side
 * @param {keyof typeof slideMeasures} measure
 * @param {string} value such as "700px" or "19 / 10"
 */
function answerCondition(_condition, side, measure, value) {
  const [dividend, divisor = 1] = value.split("/").map(Number.parseFloat);
  const bound = dividend / divisor;
  const isMet = side === "min" ? slideMeasures[measure] >= bound : slideMeasures[measure] <= bound;
  return isMet ? "(min-width: 0px)" : "(max-width: 0px)";
}

/** @param {CSSStyleSheet | CSSGroupingRule} parent */
function answerQueries(parent) {
  for (const rule of parent.cssRules) {
    if (rule instanceof CSSGroupingRule) answerQueries(rule);
    if (!(rule instanceof CSSMediaRule)) continue;
    const query = rule.media.mediaText;
    const answer = query.replace(sizeCondition, answerCondition);
    if (answer === query) continue;
    answeredQueries.set(rule.media, query);
    rule.media.mediaText = answer;
  }
}

function beginSlide() {
  for (const sheet of document.styleSheets) {
    if (sheet.href?.startsWith(location.origin)) answerQueries(sheet); // that of a browser extension is unreadable
  }
  import("../base/anchors.js"); // only some browsers anchor a menu to a scaled button
}

function endSlide() {
  for (const [media, query] of answeredQueries) media.mediaText = query;
  answeredQueries.clear();
  root.style.removeProperty(scaleVariable);
}

/** Scales a presented page to its window, or restores a page that is no longer a slide. */
export function scaleSlide() {
  if (!("present" in root.dataset) || phone.matches) return endSlide();
  if (!isSlide()) beginSlide();
  const scale = Math.min(innerWidth / slideSize.width, innerHeight / slideSize.height);
  root.style.setProperty(scaleVariable, String(scale));
}
