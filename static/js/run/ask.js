// Can this happen? While the question is open, each value has a button. A press
// says that the value is so, the next one that it is not, and the third one takes it back.
import { view } from "../base/page.js";

const field = () => document.getElementById("question");

// The conditions of the field as they stand there. A value with several words is in quotes.
const condition = /[^\s=≠]+(?:[=≠](?:"[^"]*"|'[^']*'|\S+)| differs)/g;
const written = () => field().value.match(condition) ?? [];
const key = (text) => text.match(/^[^\s=≠]+/)[0];
const not = (is) => is.replace("=", "≠");

function press(is) {
  const all = written(), at = all.findIndex((c) => key(c) === key(is));
  const next = all[at] === is && is.includes("=") ? [not(is)] : all[at] === is || all[at] === not(is) ? [] : [is];
  all.splice(at < 0 ? all.length : at, at < 0 ? 0 : 1, ...next);
  field().value = all.join(" ");
}

// marks shows on the stage and in the tables what the question says.
export function marks() {
  if (!document.querySelector("#still[open] #asks[open]")) {
    for (const button of view().querySelectorAll(".pick")) button.remove();
    return;
  }
  for (const row of view().querySelectorAll(".board tbody tr")) { // its head stands for a difference
    const [first, second] = row.querySelectorAll("td[data-ask]");
    if (second) row.querySelector("th").dataset.ask = `${key(first.dataset.ask).replace(/^[^/]*\//, "")} differs`;
  }
  const all = written();
  for (const cell of view().querySelectorAll("[data-ask]")) {
    const button = cell.querySelector(":scope>.pick") ?? pick(cell);
    const is = cell.dataset.ask, no = all.includes(not(is)) && not(is) !== is;
    button.setAttribute("aria-pressed", no || all.includes(is));
    button.setAttribute("aria-description", no ? "not" : "");
    button.textContent = no || (is.endsWith(" differs") && all.includes(is)) ? "≠" : all.includes(is) ? "=" : "";
  }
}

// pick adds the button of a value. It is called "answer to “delete bucket”: OK".
function pick(cell) {
  const button = document.createElement("button"), place = cell.closest(".place");
  const row = place ? `${place.closest("[data-node]").getAttribute("aria-label")}, ${(place.closest(".column") ?? place).querySelector(".caption>*").textContent}` : cell.closest("tr").querySelector("th")?.textContent.trim() ?? "";
  button.type = "button";
  button.className = "pick";
  button.setAttribute("aria-label", cell.matches("th") ? `${row} differs` : `${row}: ${cell.textContent.trim()}`);
  cell.append(button);
  return button;
}

addEventListener("input", (e) => e.target.id === "question" && marks());
addEventListener("click", (e) => {
  const cell = e.target.closest?.(".pick")?.parentElement;
  if (!cell) return;
  press(cell.dataset.ask);
  marks();
});
