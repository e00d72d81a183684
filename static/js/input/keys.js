// The keyboard: moves along the run, events by their numbers, and controls with a key of their
// own. A reader may switch it off.
import { clickOrRevealControl } from "../run/details.js";
import { ignoreStraySpace, isForBrowser, isForControl, shortcutOf } from "../base/focus.js";
import { enqueue, isBehind } from "../navigation/navigation.js";
import { popped, recall, remember, root, view } from "../base/page.js";
import { bypassesEngine } from "../navigation/prerendered.js";
import { remoteInput } from "./remote.js";
import { hasSteps, stepInput } from "./steps.js";
import { hasStrips, isMovingEvent, moveByKey } from "../run/strips.js";

const keysOn = document.getElementById("keys-on") ?? document.createElement("input");
keysOn.checked = recall("viz.keys") !== "off";
keysOn.addEventListener("change", () => remember("viz.keys", keysOn.checked ? "on" : "off"));

// These keys lead to no other page, so they need not wait.
const localKeys = ["?", "f", "j", "r"];
// These keys may have a control on the page that is on its way, even if they have none on this one.
const pageKeys = /^([1-9a-dgkmnpvw]|Space|ArrowLeft|ArrowRight|Home|End)$/;

function moveOf(name, shift) {
  return { ArrowLeft: shift ? "key-back" : "back", ArrowRight: shift ? "key-forward" : "forward", Home: "start", End: "end" }[name];
}

function controlOf(name) {
  const key = CSS.escape(name);
  return document.querySelector(`#view .ev[data-number="${key}"]:not([data-stale] *),:is(#view,#room) :not([hidden])[aria-keyshortcuts~="${key}"]`);
}

// actionOf returns what a key does on the page that is shown, if anything.
function actionOf(name, move) {
  const control = controlOf(name), jump = name === "v" && view().querySelector(".jump");
  if (name.startsWith("Arrow") && hasStrips()) return () => moveByKey(name);
  if (control) return () => clickOrRevealControl(control);
  if (move && hasSteps()) return stepInput(move).act;
  if (jump) return () => jump.click();
  if (name === "?") return () => document.getElementById("keys").togglePopover();
}

// pressedBy returns the control in sight that a key stands for.
function pressedBy(name) {
  const control = controlOf(name);
  if (!control?.dataset.event) return control?.closest("[data-stale]") ? null : control;
  const button = view().querySelector(`.event-slot > [data-event="${CSS.escape(control.dataset.event)}"]`);
  return button?.matches(".split > *") ? button : button?.parentElement;
}

function keyInput(name, move, isRepeat) {
  const step = move ? stepInput(move) : {};
  const input = {
    act: () => actionOf(name, move)?.(),
    find: () => pressedBy(name) ?? step.find?.(),
    joins: () => (name.startsWith("Arrow") && isMovingEvent()) || step.joins?.(),
    overtakes: () => name === "Escape" || bypassesEngine(controlOf(name)) || (hasSteps() && step.overtakes?.()),
    isNext: step.isNext,
    isGrouped: hasSteps() && (!!move || /^[1-9v]$/.test(name)),
    isRepeat,
  };
  return "present" in root.dataset && name.startsWith("Arrow") ? remoteInput(input) : input; // some remotes send arrows
}

function press(e) {
  if (!keysOn.checked || e.defaultPrevented) return;
  if (isForBrowser(e) || isForControl(e)) return;
  if (e.key !== "?" && document.querySelector(popped)) return;
  ignoreStraySpace(e);
  const name = e.key === " " ? "Space" : shortcutOf(e), move = moveOf(name, e.shiftKey), action = actionOf(name, move);
  if (name === "Space" && e.shiftKey) return; // it scrolls back
  if (!action && !(isBehind() && pageKeys.test(name))) return;
  e.preventDefault();
  if (e.repeat && (name === "Space" || name === "k")) return;
  if (localKeys.includes(name)) action();
  else enqueue(keyInput(name, move, e.repeat));
}

// keyboard listens.
export function keyboard() {
  addEventListener("keydown", press);
  addEventListener("keyup", (e) => keysOn.checked && !document.querySelector(popped) && ignoreStraySpace(e)); // Firefox presses a button then
  window.early?.forEach(press);
  window.early = null;
}
