// What all modules use: the page, and what this browser keeps.
export const root = document.documentElement;
export const view = () => document.getElementById("view");
export const inRoom = "at" in root.dataset;

// isDismissed reports whether the teacher has ended the page's class.
export const isDismissed = () => "dismissed" in root.dataset;

// popped is a menu that is open. :is() lets browsers without popovers read it.
export const popped = ":is(:popover-open,.popped)";

// say shows a sentence about the connection, and has it read aloud.
export function say(text) {
  const el = document.getElementById("status");
  if (el) el.textContent = text;
}

// unsay takes a sentence back, unless another one has replaced it.
export function unsay(text) {
  if (document.getElementById("status")?.textContent === text) say("");
}

// recall returns what remember has kept. It is null if there is nothing, or no storage.
export function recall(key, store = "localStorage") {
  let text = null;
  try {
    text = window[store].getItem(key);
    return JSON.parse(text);
  } catch {
    return text; // a word
  }
}

export function remember(key, value, store = "localStorage") {
  try {
    window[store].setItem(key, typeof value === "string" ? value : JSON.stringify(value));
  } catch {
    // without storage it lasts as long as the page
  }
}
