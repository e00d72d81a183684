// Shows the notes of this page one at a time, and plays the steps that lead to each. It asks nobody
// for anything. slide is that of stage.js, which stands in front of this file.
(() => {
  const longest = 10000, slowest = 900, fastest = 300; // milliseconds for a way, and for one step
  const { texts, runs } = JSON.parse(document.getElementById("data").textContent);
  const notes = [...document.querySelectorAll(".note")], $ = (id) => document.getElementById(id);

  /** @typedef {{now: string, verdict: string, tone: string, drawing: string}} Frame */

  /** The frames of each note. The last one is its own, which the page has. @type {Frame[][]} */
  const frames = notes.map((note, i) => {
    const pieces = [], part = (name) => note.querySelector(`.${name}`);
    const way = runs[i].steps.map(({ p = [], s = 0, v = 0, t = "" }) => {
      for (const edit of p) pieces.splice(...edit);
      return { now: texts[s], verdict: texts[v], tone: `verdict ${t}`, drawing: pieces.map((piece) => texts[piece]).join("") };
    });
    return [...way, { now: part("now").textContent, verdict: part("verdict").textContent, tone: part("verdict").className, drawing: part("drawing").innerHTML }];
  });

  let at = 0, timer = 0;

  /** Draws a frame of the note that is shown, and goes on to the last one. @param {number} n */
  function play(n) {
    const all = frames[at], { now, verdict, tone, drawing } = all[n], note = notes[at];
    clearTimeout(timer);
    note.querySelector(".now").textContent = now;
    Object.assign(note.querySelector(".verdict"), { textContent: verdict, className: tone });
    slide(() => { note.querySelector(".drawing").innerHTML = drawing; });
    if (n + 1 < all.length) timer = setTimeout(play, Math.max(fastest, Math.min(slowest, longest / all.length)), n + 1);
  }

  /** Shows a note, from 0. @type {(i: number, plays?: boolean) => void} */
  function show(i, plays = false) {
    at = Math.max(0, Math.min(notes.length - 1, i));
    for (const note of notes) note.hidden = note !== notes[at];
    $("n").textContent = `Note ${at + 1} of ${notes.length}`;
    [$("back").disabled, $("next").disabled, $("replay").disabled] = [at === 0, at === notes.length - 1, frames[at].length < 2];
    play(plays && !matchMedia("(prefers-reduced-motion: reduce)").matches ? 0 : frames[at].length - 1);
  }

  /** @param {number} by */
  function turn(by) {
    if (!notes[at + by]) return;
    show(at + by, by > 0);
    history.replaceState(null, "", `#${at + 1}`); // no element has that name, so nothing scrolls
    document.querySelector("main").scrollTo(0, 0);
    notes[at].querySelector("h2").focus({ preventScroll: true });
  }

  $("back").addEventListener("click", () => turn(-1));
  $("next").addEventListener("click", () => turn(1));
  $("replay").addEventListener("click", () => play(0));
  addEventListener("keydown", (e) => {
    const by = { ArrowLeft: -1, ArrowRight: 1 }[e.key];
    if (by && !e.ctrlKey && !e.metaKey && !e.altKey && !e.target.closest("pre")) turn(by);
  });
  const named = () => show((Number.parseInt(location.hash.slice(1), 10) || 1) - 1);
  addEventListener("hashchange", named);
  document.documentElement.dataset.steps = "1";
  named();
})();
