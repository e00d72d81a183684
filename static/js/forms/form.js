// The page's form for files, and the sentence that says what is wrong with it.
import { afterPress } from "../base/press.js";

export const form = /** @type {HTMLFormElement} */ (document.querySelector("form[enctype]"));

export const fileFields = [.../** @type {NodeListOf<HTMLInputElement>} */ (form.querySelectorAll("[type=file]"))];

/** The server takes no larger form. */
export const maxBytes = Number(form.dataset.maxBytes);

/**
 * Shows a sentence above the form, in the place of the previous one.
 * @param {string} sentence
 */
export function showProblem(sentence) {
  afterPress(() => {
    // A new element is announced even if the sentence is the same.
    const alert = Object.assign(document.createElement("p"), { className: "notices bad wrong", textContent: sentence });
    alert.setAttribute("role", "alert");
    document.querySelector("main [role=alert]")?.remove();
    form.before(alert);
    alert.scrollIntoView({ block: "center" });
  });
}
