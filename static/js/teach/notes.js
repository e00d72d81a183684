// The speaker's notes, in a window beside the one that presents: they follow its chapter, and show how a class votes.
const channel = new BroadcastChannel("viz-notes");
channel.addEventListener("message", ({ data }) => {
  if (data.isNew || data.key) return; // from another window with notes
  if (!("shows" in data)) return showVotes(data);
  const chapter = ownChapter(data.shows);
  if (chapter) highlight(chapter);
  else if (data.leads && data.shows) location.replace(data.shows);
});
highlight(location.hash.slice(1));
channel.postMessage({ isNew: true });

// ownChapter returns the chapter that an address of notes names, or "" if those are not the notes of this page.
function ownChapter(address) {
  const [path, chapter] = address.split("#");
  return path === document.getElementById("split").dataset.path ? chapter : "";
}

function highlight(chapter) {
  for (const now of document.querySelectorAll(".chap[aria-current]")) now.removeAttribute("aria-current");
  const section = document.getElementById(chapter)?.closest(".chap");
  section?.setAttribute("aria-current", "true");
  section?.scrollIntoView();
}

// showVotes shows the votes on a question above the notes, and those on an experiment in its grid.
function showVotes({ split, votesOn, marks = {} }) {
  const chapter = ownChapter(votesOn);
  Object.assign(document.getElementById("split"), { textContent: `Votes so far. ${split}`, hidden: !split || !chapter });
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
