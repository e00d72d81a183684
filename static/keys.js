// The keyboard: moves along the run, events by their numbers, and controls with a key of their
// own. A reader may switch it off.
import { pressInSight } from "./details.js";
import { recall, remember, view } from "./page.js";
import { moveByKey } from "./strips.js";

// popped is a menu that is open. :is() lets browsers without popovers read it.
export const popped = ":is(:popover-open,.popped)";

const keysOn = document.getElementById("keys-on") ?? document.createElement("input");
keysOn.checked = recall("viz.keys") !== "off";
keysOn.addEventListener("change", () => remember("viz.keys", keysOn.checked ? "on" : "off"));

// shortcutOf returns the name of a pressed key. A letter has no case, and one of another script
// stands for the Latin letter at its place.
export function shortcutOf({ key, code }) {
  if (!/^\p{L}$/u.test(key)) return key;
  const isOtherScript = !/\p{Script=Latin}/u.test(key) && code.startsWith("Key");
  return (isOtherScript ? code.slice(-1) : key).toLowerCase();
}

// keyboard listens. move goes to a step of the run by a word, and reports whether it does. held
// says that the key repeats.
export function keyboard(move) {
  const keys = {
    ArrowLeft: (held, shift) => move(shift ? "key-back" : "back", held),
    ArrowRight: (held, shift) => move(shift ? "key-forward" : "forward", held),
    Home: (held) => move("start", held),
    End: (held) => move("end", held),
    v: () => view().querySelector(".jump")?.click(),
    "?": () => document.getElementById("keys").togglePopover(),
  };
  const press = (e) => {
    if (!keysOn.checked || e.defaultPrevented || e.ctrlKey || e.metaKey || e.altKey) return;
    if (e.target.closest?.("input,select,textarea,[contenteditable]")) return;
    if (e.key !== "?" && document.querySelector(popped)) return;
    if (moveByKey(e.key)) return e.preventDefault();
    if (e.key === " " && (e.repeat || e.shiftKey || e.target.closest?.("button,summary,#side"))) return; // it presses or scrolls that
    const name = e.key === " " ? "Space" : shortcutOf(e), key = CSS.escape(name);
    const control = document.querySelector(`#view .ev[data-number="${key}"]:not([data-stale] *),:is(#view,#room) :not([hidden])[aria-keyshortcuts~="${key}"]`);
    if (control) pressInSight(control);
    else if (!(name in keys) || keys[name](e.repeat, e.shiftKey) === false) return;
    e.preventDefault();
  };
  addEventListener("keydown", press);
  window.early?.forEach(press);
  window.early = null;
}
