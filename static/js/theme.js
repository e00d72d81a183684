// Light, dark, or as the system has it. This browser keeps the choice. It must be there before
// the page is painted, so this is no module.
(() => {
  const key = "viz.theme", all = ["system", "light", "dark"], root = document.documentElement;
  const kept = (key, store = "localStorage") => {
    try {
      return window[store].getItem(key);
    } catch {
      return null; // without storage a choice lasts for this page
    }
  };
  let now = kept(key) ?? "system";
  const show = () => {
    if (now === "system") delete root.dataset.theme;
    else root.dataset.theme = now;
    for (const el of document.querySelectorAll(".theme")) {
      el.title = `colours: ${now === "system" ? "as the system has them" : now}`;
      el.setAttribute("aria-label", el.title);
    }
  };
  root.dataset.themes = "1"; // there is a switch
  if (!("popover" in HTMLElement.prototype)) import("./older.js");
  if (!CSS.supports("position-area", "bottom")) import("./base/anchors.js");
  addEventListener("pageshow", () => {
    const joined = kept("viz.joined", "sessionStorage");
    const isOutsideClass = joined && !root.dataset.at && !location.pathname.startsWith(joined);
    if (isOutsideClass || document.getElementById("rejoin")) import("./teach/rejoin.js").then((rejoin) => rejoin.offerClass());
  });
  if (location.hash === "#watch" && !matchMedia("(prefers-reduced-motion: reduce)").matches) root.dataset.watch = "soon";
  if (root.matches(".step")) window.early = []; // keys that are pressed before keys.js is there
  addEventListener("keydown", (e) => window.early?.push(e));
  show();
  addEventListener("DOMContentLoaded", show);
  addEventListener("click", (e) => {
    if (!e.target.closest(".theme")) return;
    now = all[(all.indexOf(now) + 1) % all.length];
    try {
      localStorage.setItem(key, now);
    } catch {
      // see above
    }
    show();
  });
  addEventListener("storage", (e) => {
    if (e.key !== key) return;
    now = e.newValue ?? "system";
    show();
  });
})();
