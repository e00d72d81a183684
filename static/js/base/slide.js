// Present lays a page out as if the window were 1280×720, and scales the result to the real window. A style is in the
// pixels of that slide, while the pointer and getBoundingClientRect are in the pixels of the window.

/** The size at which every slide is laid out, as in present.css. */
export const slideSize = { width: 1280, height: 720 };

/** The CSS variable that scales the slide. The root has it only while the page is a slide. */
export const scaleVariable = "--slide-scale";

const storedScale = () => document.documentElement.style.getPropertyValue(scaleVariable);

/** Reports whether the page is a slide. A phone that presents keeps its own layout. */
export const isSlide = () => storedScale() !== "";

/** Returns the window's pixels for each pixel of a style. It is 1 unless the page is a slide. */
export const slideScale = () => Number(storedScale()) || 1;

/** Reports whether the panes stand under each other. */
export const isNarrow = () => !isSlide() && matchMedia("(max-width: 1099px)").matches;

/**
 * Converts a measured rectangle to the pixels of a style.
 * @param {DOMRect} rect
 */
export function unscale(rect) {
  const scale = slideScale();
  if (scale === 1) return rect;
  // Layout has steps of 1/64 px. Without rounding, the window's size would choose between two equally short arrows.
  const lengths = [rect.x, rect.y, rect.width, rect.height];
  return new DOMRect(...lengths.map((length) => Math.round((64 * length) / scale) / 64));
}
