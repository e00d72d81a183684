// Finds and creates the elements of the editor of walkthroughs.

/**
 * Returns an element of the page. It is typed as a field, since many are. Callers check for one that may be missing.
 * @param {string} id
 */
export const elementByID = (id) => /** @type {HTMLInputElement} */ (document.getElementById(id));

/**
 * @param {string} tag
 * @param {Record<string, string>} attributes
 * @param {(Node | string)[]} children
 */
export function createElement(tag, attributes, ...children) {
  const made = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, value);
  made.append(...children);
  return made;
}
