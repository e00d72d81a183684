// The speaker's notes, in a window beside the one that presents: they follow its chapter, and show how a class votes.
const channel = new BroadcastChannel("viz-notes");
channel.addEventListener("message", ({ data }) => {
  if (data.isNew || data.key) return; // from another window with notes
  if (typeof data !== "string") return showVotes(data);
  const title = document.getElementById(data);
  if (!title) return;
  for (const now of document.querySelectorAll(".chap[aria-current]")) now.removeAttribute("aria-current");
  title.parentElement.setAttribute("aria-current", "true");
  title.parentElement.scrollIntoView({ block: "center" });
});
channel.postMessage({ isNew: true });

// showVotes shows the votes on a question above the notes, and those on an experiment in its grid.
function showVotes({ split, chapter, marks = {} }) {
  Object.assign(document.getElementById("split"), { textContent: `Votes so far. ${split}`, hidden: !split });
  for (const count of document.getElementById(chapter)?.parentElement.querySelectorAll(".mark-count") ?? []) {
    const { mark, says } = count.dataset;
    count.textContent = marks[mark] ? `${marks[mark]} ${says}` : "";
  }
}

// A remote control sends its keys to this window while the speaker reads it.
addEventListener("keydown", (e) => {
  if (e.key !== "PageDown" && e.key !== "PageUp") return;
  if (document.querySelector(".chap[aria-current]")) e.preventDefault(); // the notes scroll with the chapter
  channel.postMessage({ key: e.key });
});
