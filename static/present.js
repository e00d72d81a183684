// Presenting: the state alone, large enough for the last row, and the keys of a remote control.
// A second window of this browser has the whole page, and follows.
import { recall, remember, root, view } from "./page.js";

const key = "viz.present", notes = "viz-notes";
const channel = new BroadcastChannel(key), speaker = new BroadcastChannel(notes);

const presents = () => "present" in root.dataset;

// presenting listens. follow has the page go to an address.
export function presenting(follow) {
  root.toggleAttribute("data-present", recall(key, "sessionStorage") === 1 && name !== notes);
  addEventListener("click", (e) => {
    if (e.target.closest?.("#present,#unpresent")) toggle();
    if (e.target.closest?.("#notes")) e.target.closest("#notes").href = location.href;
  });
  addEventListener("keydown", (e) => {
    if (!presents() || e.ctrlKey || e.metaKey || e.altKey || e.target.closest?.("input,select,textarea")) return;
    const press = { PageDown: ["[aria-keyshortcuts~=n]", "#go-forward"], PageUp: ["[aria-keyshortcuts~=p]", "#go-back"] }[e.key];
    if (press) press.some((at) => view().querySelector(at)?.click() ?? !!view().querySelector(at));
    else if (e.key === "b" || e.key === ".") root.toggleAttribute("data-blank");
    else return;
    e.preventDefault();
    e.stopPropagation();
  }, true);
  if (name === notes) {
    root.dataset.notes = "1";
    channel.addEventListener("message", (e) => follow(e.data));
  }
}

function toggle() {
  const on = root.toggleAttribute("data-present");
  root.removeAttribute("data-blank");
  if (on) root.requestFullscreen?.().catch(() => {}); // a window does, too
  else if (document.fullscreenElement) document.exitFullscreen();
  remember(key, on ? 1 : 0, "sessionStorage");
  presented();
}

// fit makes the stage as large as the screen allows. Its height is the same in every step.
function fit() {
  const box = view().querySelector(".mid"), stage = box?.querySelector(".stage");
  if (!presents() || !stage) return;
  resize(box, stage, 0.5);
  resize(box, stage, Infinity); // with larger type the events of a node may need another row
}

// resize scales the stage to its box. It grows only by more than some pixels of type.
function resize(box, stage, growth) {
  const size = parseFloat(getComputedStyle(stage).fontSize), nodes = stage.querySelector(".tier")?.children.length ?? 1;
  const rest = stage.getBoundingClientRect().top - box.getBoundingClientRect().top + box.scrollTop + 20;
  const best = Math.max(13, Math.min((size * (box.clientHeight - rest)) / stage.offsetHeight, stage.offsetWidth / (30 * Math.max(2, nodes))));
  if (best < size - 0.1 || best > size + growth) root.style.setProperty("--fit", `${best}px`);
}
addEventListener("resize", fit);

// presented tells the other windows what is shown.
export function presented() {
  if (view().dataset.chapter) speaker.postMessage(view().dataset.chapter);
  if (!presents()) return;
  fit();
  if (!("at" in root.dataset)) channel.postMessage(location.pathname + location.search); // a room tells its windows
}
