// The speaker's notes, in a window beside the one that presents: they follow its chapter, and show how a class votes.
new BroadcastChannel("viz-notes").addEventListener("message", ({ data }) => {
  const split = document.getElementById("split");
  if (typeof data !== "string") return Object.assign(split, { textContent: `Votes so far. ${data.split}`, hidden: !data.split });
  const title = document.getElementById(data);
  if (!title) return;
  for (const now of document.querySelectorAll(".chap[aria-current]")) now.removeAttribute("aria-current");
  title.parentElement.setAttribute("aria-current", "true");
  title.parentElement.scrollIntoView({ block: "center" });
});
