// Lets a teacher lead a class to one of this browser's drafts, or to a pasted link.
import { describeNoteCount, loadDraft, reportPath, reportsWithDrafts, requestReview } from "./drafts.js";
import { createElement, elementByID } from "./elements.js";
import { visit } from "./walks.js";

/** @param {string} at the path of a report that has a draft */
function createDraftButton(at) {
  const { notes } = loadDraft(at);
  const title = notes[0].title || at.split("/").pop();
  const label = `${title} (${describeNoteCount(notes)})`;
  return createElement("button", { type: "button", class: "btn", "data-home": at }, label);
}

function listDrafts() {
  elementByID("course-drafts")?.replaceChildren(...reportsWithDrafts().map(createDraftButton));
}

/**
 * Returns the path of a draft's walkthrough.
 * @param {string} at the path of its report
 */
async function draftPath(at) {
  const answer = await requestReview({ draft: JSON.stringify({ notes: loadDraft(at).notes }) }, at);
  if (answer.room < 0) throw new Error("This walkthrough is too long for a link.");
  return answer.path;
}

/**
 * Returns the path on this server to which a pasted link leads.
 * @param {HTMLFormElement} form
 */
async function pastedPath(form) {
  const link = form.querySelector("input")?.value ?? "";
  const basePath = reportPath().replace(/\/s\/[^/]+$/, "");
  const answer = await fetch(`${basePath}/open?${new URLSearchParams({ link })}`);
  const { pathname, search } = new URL(answer.url);
  // A short link with a title has a page of its own, which leads on.
  let path = pathname + search;
  if (pathname.includes("/l/")) {
    const href = (await answer.text()).match(/href="([^"]*\/s\/[^"]*)"/)?.[1] ?? "";
    path = href.replaceAll("&amp;", "&");
  }
  if (!answer.ok || !path || !/\/s\/[^/?]+(\/(walk|challenge)\/[^?]+)?(\?|$)/.test(path)) {
    throw new Error("This is no whole link of a walkthrough or a step.");
  }
  return path;
}

/** @param {Promise<string>} path */
async function leadClassTo(path) {
  elementByID("course-says").textContent = "";
  try {
    visit(await path);
  } catch (error) {
    elementByID("course-says").textContent = /** @type {Error} */ (error).message;
  }
}

/** Listens to the controls for drafts and links in the teacher's menu. */
export function listenForClassWalks() {
  addEventListener("click", ({ target }) => {
    const button = target instanceof Element ? target.closest("button") : null;
    if (button?.dataset.home) leadClassTo(draftPath(button.dataset.home));
    else if (button?.getAttribute("popovertarget") === "course") listDrafts();
  });
  addEventListener("submit", (event) => {
    if (!(event.target instanceof HTMLFormElement) || event.target.id !== "course-link") return;
    event.preventDefault();
    leadClassTo(pastedPath(event.target));
  });
}
