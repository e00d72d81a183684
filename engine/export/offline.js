// Steps through the data of this page. It asks nobody for anything. It calls stage.js and
// timeline.js, which stand in front of this file.
(() => {
  const { texts, bare, runs } = JSON.parse(document.getElementById("data").textContent);
  const none = new Set(bare), last = runs[0].steps.length - 1;
  const lanes = [...document.querySelectorAll(".lane")], $ = (id) => document.getElementById(id);
  const words = { "+": "add", "→": "chg", "−": "del" };

  // cells[run][step] are the numbers of all texts of that state.
  const cells = runs.map((run) => {
    const all = [run.start];
    for (const { c = [] } of run.steps.slice(1)) {
      const now = c.length ? all.at(-1).slice() : all.at(-1);
      for (let i = 0; i < c.length; i += 2) now[c[i]] = c[i + 1];
      all.push(now);
    }
    return all;
  });
  // stages[run][step] are the numbers of the pieces of that step's drawing.
  const stages = runs.map((run) => {
    let pieces = [];
    return run.steps.map(({ p = [] }) => {
      pieces = pieces.slice();
      for (const edit of p) pieces.splice(...edit);
      return pieces;
    });
  });
  const breaks = (n) => runs.some(({ steps }) => steps[n].w?.some((w) => !steps[n - 1]?.w?.includes(w)));

  const element = (name, text, kind = "") => Object.assign(document.createElement(name), { textContent: text, className: kind });
  const list = (el, all = []) => el.replaceChildren(...all.map((t) => element("li", texts[t])));

  function value(td, now, was) {
    const mark = now === was ? "" : none.has(was) ? "+" : none.has(now) ? "−" : "→";
    const shown = element("span", texts[now], none.has(now) ? "none" : `cell ${words[mark] ?? ""}`);
    if (mark) shown.prepend(element("b", `${mark} `));
    td.replaceChildren(shown);
    td.title = mark ? `before: ${texts[was]}` : "";
  }

  // The timeline is drawn once, so its arrows would stay at the saved step.
  for (const arrows of document.querySelectorAll(".timeline .deliveries")) arrows.remove();

  let at = -1;
  function show(n) {
    n = Math.max(0, Math.min(last, n));
    if (n === at) return;
    at = n;
    slide(() => lanes.forEach((lane, r) => {
      const unfolded = [...lane.querySelectorAll(".unfold:checked")].map((box) => box.id);
      lane.querySelector(".drawing").innerHTML = stages[r][n].map((piece) => texts[piece]).join("");
      for (const id of unfolded) $(id).checked = true;
    }));
    lanes.forEach((lane, r) => {
      const step = runs[r].steps[n], now = cells[r][n], was = cells[r][Math.max(0, n - 1)], other = cells[1 - r]?.[n];
      lane.querySelector(".now").textContent = `Step ${n}: ${texts[step.s]}`;
      Object.assign(lane.querySelector(".verdict"), { textContent: texts[step.v], className: `verdict ${step.t ?? ""}` });
      list(lane.querySelector(".wrong"), step.w);
      list(lane.querySelector(".heard"), step.l);
      for (const td of lane.querySelectorAll("[data-n]")) {
        const c = +td.dataset.n, left = td.previousElementSibling.dataset.n;
        value(td, now[c], was[c]);
        td.classList.toggle("unlike", left !== undefined && now[left] !== now[c]); // from the replica before
        td.classList.toggle("apart", !!other && other[c] !== now[c]); // from the other run
      }
    });
    $("n").textContent = `${n} / ${last}`;
    $("slider").value = n;
    document.querySelector(".timeline .cursor").setAttribute("width", `${100 * (1 - positionOf(n))}%`);
    for (const name of document.querySelectorAll(".key-event")) {
      name.classList.toggle("is-ahead", +name.dataset.step > n);
      if (+name.dataset.step === n) name.setAttribute("aria-current", "step");
      else name.removeAttribute("aria-current");
    }
    document.querySelector(".steps [aria-current]")?.removeAttribute("aria-current");
    $(`s${n}`).firstElementChild.setAttribute("aria-current", "step");
  }

  const go = (n) => {
    show(n);
    history.replaceState(null, "", `#${at}`); // no element has that name, so nothing scrolls
  };
  let timer = 0;
  function play(on) {
    clearTimeout(timer);
    if (on) go(at < last ? moves.forward() : 0);
    timer = on && setTimeout(() => play(at < last), restAt(at, 0));
    $("play").textContent = on ? "Pause" : "Play";
  }
  const moves = {
    start: () => 0,
    back: () => stepPast(at, -1, skips()),
    forward: () => stepPast(at, 1, skips()),
    end: () => last,
    next: () => [...Array(last + 1).keys()].find((n) => n > at && breaks(n)) ?? at,
  };
  const keys = { ArrowLeft: "back", ArrowRight: "forward", Home: "start", End: "end", v: "next" };

  addEventListener("click", (e) => {
    const button = e.target.closest("[data-move]"), link = e.target.closest(".steps a, .key-event");
    play(e.target.id === "play" && !timer);
    if (button) go(moves[button.dataset.move]());
    if (link) {
      e.preventDefault();
      go(+link.hash.slice(2));
    }
  });
  addEventListener("keydown", (e) => {
    if (!keys[e.key] || e.ctrlKey || e.metaKey || e.altKey || e.target.id === "slider") return;
    e.preventDefault();
    play(false);
    go(e.shiftKey && e.key.startsWith("Arrow") ? stopPast(at, e.key === "ArrowLeft" ? -1 : 1, last) : moves[keys[e.key]]());
  });
  const named = () => +(/^#s?(\d+)$/.exec(location.hash)?.[1] ?? document.body.dataset.at);
  addEventListener("hashchange", () => show(named()));
  $("slider").addEventListener("input", (e) => go(+e.target.value));
  document.documentElement.dataset.steps = "1";
  for (let n = 1; n <= last; n++) $(`s${n}`).classList.toggle("bad", breaks(n));
  show(named());
})();
