// What a class votes on, and the votes beside it.
import { root, view } from "../base/page.js";
import { clearResult, countElement, showChapterResult, showEventResult } from "./voteresult.js";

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
  for (const o of [...offered(), ...view().querySelectorAll(":is(.stage, .event-row) [data-event]")]) {
    o.classList.toggle("voted", !!chosen && (o === chosen || (!!o.dataset.event && o.dataset.event === chosen.dataset.event)));
  }
}

// votedWords is the vote that mark has marked, in words. Its button may be in a closed menu.
export function votedWords() {
  const event = view().querySelector("#numbered .voted");
  if (event) return event.dataset.words;
  const chosen = [...view().querySelectorAll(".voted:is(.choice,.order)")];
  return chosen.map((o) => (o.querySelector("span") ? saidText(o) : o.textContent).trim()).join("; ");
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
  document.getElementById("say").textContent = view().dataset.say; // the counted vote may arrive after its step
}

// judgeOrder names the order that has played, and says whether it is the one that a follower took for harmful.
function judgeOrder(order) {
  const result = view().querySelector("#outcome[data-order]");
  if (!result) return;
  const names = result.dataset.orders.split("\n");
  for (const old of result.querySelectorAll(".why")) old.remove();
  const played = names[result.dataset.order - 1];
  if (!result.textContent.includes(played)) result.prepend(line(`You see: ${played}.`));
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

const saidText = (choice) => [...said(choice)].map((part) => part.textContent).join("");

/**
 * Shows what the class has chosen in the vote that has just ended. It was on events, or else on the answers and the
 * orders of a chapter. Only the teacher gets a chapter's list of all counts.
 * @param {number[] | null} votes null if the page reveals no vote
 * @param {boolean} isOnEvents
 */
export function draw(votes, isOnEvents) {
  clearResult();
  if (!votes) return;
  if (isOnEvents) return showEventResult(offered(), votes);
  const outcome = document.getElementById("outcome");
  if (!outcome) return;
  const names = outcome.dataset.order ? outcome.dataset.orders.split("\n") : [];
  const byOrder = split(votes, orderOf);
  const byAnswer = split(votes, answerOf);
  showChapterResult(outcome,
    names.map((words, i) => ({ words, votes: byOrder[i] })),
    answers().map((choice, i) => ({ words: saidText(choice), votes: byAnswer[i] })));
  if (!("presents" in root.dataset)) return;

  const orderRows = tallyRows(names.map((name) => [name]), byOrder);
  const played = +outcome.dataset.order;
  orderRows["harms" in outcome.dataset ? played - 1 : 2 - played]?.classList.add("right");
  const lettered = (choice) => [choice.querySelector("kbd")?.textContent.concat(". ") ?? "", ...said(choice)];
  const answerRows = tallyRows(answers().map(lettered), byAnswer);
  for (const [i, row] of answerRows.entries()) row.classList.toggle("right", answers()[i].classList.contains("right"));
  const all = document.createElement("ul");
  all.id = "tally";
  all.append(...orderRows, ...answerRows);
  if (all.children.length) outcome.after(all);
}

// tallyRows has each choice in its words, with its votes. Without any vote there are no rows.
function tallyRows(choices, votes) {
  if (!sum(votes)) return [];
  return choices.map((parts, i) => {
    const li = document.createElement("li"), words = document.createElement("span");
    words.append(...parts);
    li.append(words, countElement(votes[i], sum(votes)));
    return li;
  });
}

export const sum = (votes) => votes.reduce((a, b) => a + b, 0);
