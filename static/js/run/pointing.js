// Ties the rest of the page to the timeline: a click on a value shows its history there, and pointing
// at a row of the story marks its event.
import { enqueue } from "../navigation/navigation.js";

/**
 * Returns the key, without its component, of the value that a click has hit.
 * @param {Element} target
 */
function clickedValue(target) {
  if (target.closest("a,button,summary,input,label")) return undefined;
  if (!target.closest(".has-histories :is(.stage,.board)")) return undefined;
  // Only a tap can show the term's meaning.
  if (target.closest("dfn") && matchMedia("(pointer: coarse)").matches) return undefined;
  const holder = target.closest("[data-cell],[data-value],[data-key]");
  if (!(holder instanceof HTMLElement)) return undefined;
  const { cell, value, key } = holder.dataset;
  return (cell ?? value ?? key)?.replace(/^[^/]*\//, "");
}

/** @param {string} key */
function toggleHistory(key) {
  const isShown = document.getElementById("close-history")?.dataset.replaces === key;
  const button = Object.assign(document.createElement("button"), {
    name: "to",
    value: `history.${isShown ? "" : key}`,
  });
  document.getElementById("run")?.append(button);
  button.click();
  button.remove();
}

addEventListener("click", ({ target }) => {
  const key = target instanceof Element && clickedValue(target);
  const isOffered = document.getElementById("open-histories")?.offsetWidth; // not to a student who follows a class
  if (!key || !isOffered || getSelection()?.toString()) return;
  enqueue({ act: () => toggleHistory(key) });
});

/** @param {Event} event */
function markPointedEvent({ target }) {
  const step = target instanceof Element && target.closest(".beat")?.getAttribute("data-step");
  for (const name of document.querySelectorAll(".time .key-event")) {
    name.classList.toggle("is-pointed-at", name.getAttribute("data-step") === step);
  }
}

addEventListener("pointerover", markPointedEvent);
addEventListener("focusin", markPointedEvent);

/** @param {Event} event */
function markPointedNode({ target }) {
  const node = target instanceof Element ? target.closest(".replicas [data-node]")?.getAttribute("data-node") : null;
  for (const part of document.querySelectorAll(".replicas [data-node]")) {
    part.classList.toggle("is-pointed-at", part.getAttribute("data-node") === node);
  }
}

addEventListener("pointerover", markPointedNode);
