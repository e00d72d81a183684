// What a class votes on, and the votes beside it.
import { view } from "../base/page.js";

// offered is what there is to vote on: the answers to a question, or else what can happen next.
export const offered = () => [...view().querySelectorAll(view().querySelector("#ask") ? "#ask .choice" : "#numbered .ev")];

// orders are the two orders of events between which a chapter lets the class choose.
export const orders = () => [...view().querySelectorAll("#orders .order")];

// In a chapter one vote holds both an answer and an order: the place of the answer, plus that of the
// order times this. A question has at most four answers.
const perOrder = 5;
const answerOf = (vote) => vote % perOrder;
const orderOf = (vote) => Math.floor(vote / perOrder);

// changed is a vote after a press on an element. 0: the element is nothing to vote on.
export function changed(vote, el) {
  const order = orders().indexOf(el) + 1;
  if (order) return answerOf(vote) + order * perOrder;
  return place(el) && place(el) + (orders().length ? orderOf(vote) * perOrder : 0);
}

// split counts the votes of a chapter by one of their two parts.
function split(votes, part) {
  const counts = [0, 0, 0, 0];
  for (const [i, n] of votes.entries()) if (part(i + 1) > 0) counts[part(i + 1) - 1] += n;
  return counts;
}

/**
 * Returns the votes on the open question of a chapter, in words.
 * @param {number[]} votes
 */
export function describeSplit(votes) {
  const count = (choices, part) => choices.map((choice, i) => `${(choice.querySelector("span") ?? choice).textContent.trim()}: ${split(votes, part)[i]}`);
  return [...count(view().querySelector("#ask") ? offered() : [], answerOf), ...count(orders(), orderOf)].join(" · ");
}

// answers are what a question offered, when its answer is shown.
const answers = () => [...view().querySelectorAll("#answers .choice, #answers[hidden] > li")];

// place is that of a choice, from 1. The button on a node is the same event as one in
// the list. 0: it is none.
const place = (el) => offered().findIndex((o) => o === el || (el.dataset.event && o.dataset.event === el.dataset.event)) + 1;

// mark shows a follower the own vote.
export function mark(vote) {
  const chosen = offered()[(orders().length ? answerOf(vote) : vote) - 1];
  for (const [i, o] of orders().entries()) o.classList.toggle("voted", i + 1 === orderOf(vote));
  for (const o of [...offered(), ...view().querySelectorAll(".stage [data-event]")]) {
    o.classList.toggle("voted", !!chosen && (o === chosen || (!!o.dataset.event && o.dataset.event === chosen.dataset.event)));
  }
}

// votedWords is the vote that mark has marked, in words. Its button may be in a closed menu.
export function votedWords() {
  const event = view().querySelector(".menu .voted"), chosen = event ? [event] : [...view().querySelectorAll(".voted:is(.choice,.order)")];
  return chosen.map((o) => (o.querySelector("span") ? [...said(o)].map((part) => part.textContent).join("") : o.textContent).trim()).join("; ");
}

// judge says whether a follower's own vote was right. The page of the class says only what the
// answer is.
export function judge(vote) {
  judgeOrder(orderOf(vote));
  const mine = answers()[answerOf(vote) - 1], result = view().querySelector("#outcome:not(.o,.wrong)");
  if (!mine || !result) return;
  const right = mine.classList.contains("right");
  result.classList.add(right ? "o" : "wrong");
  result.querySelector("b").textContent = right ? "Right. The answer is:" : "No. The answer is:";
  if (!right) result.append(line("You said: ", ...said(mine)), line(...mine.querySelector("small").cloneNode(true).childNodes));
  view().dataset.say = result.textContent.replace(/\s+/g, " ").trim();
}

// judgeOrder names the order that has played, and says whether it is the one that a follower took for harmful.
function judgeOrder(order) {
  const result = view().querySelector("#outcome[data-order]");
  if (!result) return;
  const names = result.dataset.orders.split("\n");
  for (const old of result.querySelectorAll(".why")) old.remove();
  result.prepend(line(`You see: ${names[result.dataset.order - 1]}.`));
  if (!order) return;
  const isRight = (order === +result.dataset.order) === ("harms" in result.dataset);
  result.append(line(`You said that “${names[order - 1]}” fails. Your vote was ${isRight ? "right" : "wrong"}.`));
  result.classList.add(isRight ? "o" : "wrong");
}

function line(...parts) {
  const p = document.createElement("p");
  p.className = "why";
  p.append(...parts);
  return p;
}

// said is a choice in its words, without what was said of it.
function said(choice) {
  const words = choice.querySelector("span").cloneNode(true);
  for (const note of words.querySelectorAll("small")) note.remove();
  return words.childNodes;
}

// draw shows the presenter what the class has chosen in the vote that has just ended. It was on
// events, or else on the answers and the orders of a chapter.
export function draw(votes, isOnEvents) {
  for (const v of view().querySelectorAll(".votes")) v.remove();
  document.getElementById("tally")?.remove();
  if (isOnEvents) return beside(offered(), votes);
  const outcome = document.getElementById("outcome"), all = document.createElement("ul");
  const byOrder = split(votes, orderOf), played = +outcome?.dataset.order;
  if (played) {
    const names = outcome.dataset.orders.split("\n");
    all.append(...tallyRows(names.map((name) => [name]), byOrder));
    all.children["harms" in outcome.dataset ? played - 1 : 2 - played]?.classList.add("right");
  }
  const rows = tallyRows(answers().map((choice) => [choice.querySelector("kbd")?.textContent.concat(". ") ?? "", ...said(choice)]), split(votes, answerOf));
  for (const [i, row] of rows.entries()) row.classList.toggle("right", answers()[i].classList.contains("right"));
  all.append(...rows);
  all.id = "tally";
  if (all.children.length) outcome?.after(all);
}

// tallyRows has each choice in its words, with its votes. Without any vote there are no rows.
function tallyRows(choices, votes) {
  if (!sum(votes)) return [];
  const rows = choices.map((parts) => {
    const li = document.createElement("li"), words = document.createElement("span");
    words.append(...parts);
    li.append(words);
    return li;
  });
  beside(rows, votes);
  return rows;
}

export const sum = (votes) => votes.reduce((a, b) => a + b, 0);

function beside(choices, votes) {
  const all = sum(votes);
  if (!all) return;
  for (const [i, choice] of choices.entries()) {
    const v = document.createElement("span");
    v.className = "votes";
    v.append(`${votes[i] ?? 0}`, Object.assign(document.createElement("span"), { textContent: ` of ${all}` }));
    choice.append(v);
    if (choice.dataset.event) for (const twin of view().querySelectorAll(`.stage [data-event="${CSS.escape(choice.dataset.event)}"]`)) twin.append(v.cloneNode(true));
  }
}
