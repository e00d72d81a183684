// The result of a vote that has ended: in words, and as counts on the buttons of the events.
import { root, view } from "../base/page.js";

/**
 * @typedef {object} Choice
 * @property {string} words what was chosen
 * @property {number} votes
 */

/** A longer result takes the smaller type, so that it fits the box of the headline. */
const maxLargeLength = 80;

/** @param {string} selector */
const findAll = (selector) => [...(view()?.querySelectorAll(selector) ?? [])];

/** @param {Choice[]} choices */
const totalOf = (choices) => choices.reduce((sum, choice) => sum + choice.votes, 0);

/** @param {Choice} choice */
const quoted = (choice) => `“${choice.words.trim().replace(/\.$/, "")}”`;

/**
 * Returns the choices with the most votes. There are none if nobody has voted.
 * @param {Choice[]} choices
 */
function winnersOf(choices) {
  const most = Math.max(1, ...choices.map((choice) => choice.votes));
  return choices.filter((choice) => choice.votes === most);
}

/**
 * Says which choice has won, and with how many of the votes.
 * @param {Choice[]} choices
 * @param {string} plural what the choices are, such as "events"
 */
function describeWinners(choices, plural) {
  const winners = winnersOf(choices);
  const total = totalOf(choices);
  if (total === 0) return "Nobody voted.";
  if (total === 1) return `${quoted(winners[0])} won with the only vote.`;
  const share = `${winners[0].votes} of ${total} votes`;
  if (winners.length === 1) return `${quoted(winners[0])} won with ${share}.`;
  if (winners.length === 2) return `${winners.map(quoted).join(" and ")} tied with ${share} each.`;
  return `${winners.length} ${plural} tied with ${share} each.`;
}

/**
 * Says which event the run takes, since the vote does not decide that.
 * @param {Choice} planned
 * @param {Choice[]} choices
 */
function describePlanned(planned, choices) {
  const winners = winnersOf(choices);
  if (winners.length === 0) return `The run continues with ${quoted(planned)}.`;
  if (winners.length === 1 && winners[0] === planned) return "The run continues with that event.";
  const votes = planned.votes === 1 ? "1 vote" : `${planned.votes || "no"} votes`;
  return `The run continues with ${quoted(planned)}, which got ${votes}.`;
}

/**
 * @param {string} tag
 * @param {string} text
 */
const textElement = (tag, text) => Object.assign(document.createElement(tag), { textContent: text });

/**
 * Has a screen reader say the result once.
 * @param {HTMLElement[]} sentences
 */
function announceResult(sentences) {
  const words = sentences.map((sentence) => sentence.textContent).join(" ");
  const announced = document.getElementById("say");
  if (announced && !announced.textContent?.includes(words)) announced.append(` ${words}`);
}

/**
 * Returns the element that shows the result.
 * @param {HTMLElement[]} sentences
 */
function resultElement(sentences) {
  const result = document.createElement("div");
  result.id = "vote-result";
  result.append(...sentences);
  return result;
}

/**
 * Returns an element such as "2 of 3".
 * @param {number} votes
 * @param {number} total
 */
export function countElement(votes, total) {
  const count = textElement("span", `${votes}`);
  count.className = votes > 0 ? "votes" : "votes no-votes";
  count.append(textElement("span", ` of ${total}`));
  return count;
}

/** Removes the result and all counts from the page. */
export function clearResult() {
  for (const part of findAll("#vote-result, #tally, .votes")) part.remove();
  for (const winner of findAll(".won")) winner.classList.remove("won");
  for (const row of findAll(".event-row")) row.classList.remove("has-result");
}

/**
 * Shows the result of a vote on the next event. It takes the place of the headline, whose box has a fixed size.
 * @param {Element[]} events the numbered controls
 * @param {number[]} votes for each of them
 */
export function showEventResult(events, votes) {
  const choices = events.map((event, i) => ({ words: event.getAttribute("data-words") ?? "", votes: votes[i] ?? 0 }));
  const winners = winnersOf(choices);
  const sentences = [textElement("b", describeWinners(choices, "events"))];
  for (const [i, choice] of choices.entries()) {
    const code = CSS.escape(events[i].getAttribute("data-event") ?? "");
    const buttons = findAll(`:is(.stage, .event-row) [data-event="${code}"]`);
    if (buttons.some((button) => button.matches(".planned"))) {
      sentences.push(textElement("p", describePlanned(choice, choices)));
    }
    if (choice.votes === 0) continue;
    for (const button of buttons) {
      button.append(countElement(choice.votes, totalOf(choices)));
      button.classList.toggle("won", winners.includes(choice));
    }
  }
  for (const row of findAll(".event-row")) row.classList.add("has-result");
  announceResult(sentences);
  const result = resultElement(sentences);
  result.classList.toggle("is-long", (sentences[0].textContent ?? "").length > maxLargeLength);
  view()?.querySelector(".verdict > div")?.append(result);
}

/**
 * Shows what most of the class has chosen in a chapter, after an element. A part without votes is left out.
 * The teacher's page shows all counts instead, so there the result is only read aloud.
 * @param {Element} before
 * @param {Choice[]} orders
 * @param {Choice[]} answers
 */
export function showChapterResult(before, orders, answers) {
  const sentences = [];
  if (totalOf(orders) > 0) {
    sentences.push(textElement("p", `In the class’s vote, ${describeWinners(orders, "orders")}`));
  }
  if (totalOf(answers) > 0) {
    sentences.push(textElement("p", `In the class’s vote, ${describeWinners(answers, "answers")}`));
  }
  if (sentences.length === 0) return;
  announceResult(sentences);
  if (!("presents" in root.dataset)) before.after(resultElement(sentences));
}
