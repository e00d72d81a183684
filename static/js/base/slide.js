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
export function unscale({ x, y, width, height }) {
  const scale = slideScale();
  return new DOMRect(x / scale, y / scale, width / scale, height / scale);
}
