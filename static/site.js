// Installs the service worker of a static site, which runs the engine. A static host ignores the
// query of a link, so a page with one is hidden until the engine can render it. That must happen
// before the page is painted, so this is no module.
(() => {
  const root = document.documentElement, home = root.dataset.home, workers = navigator.serviceWorker;
  const isWritten = root.dataset.site === "written";
  const isWaiting = isWritten && (root.classList.contains("entry") || location.search !== "");
  const keepAlive = 20000; // milliseconds; browsers stop a worker that is idle for 30 seconds
  root.toggleAttribute("data-waiting", isWaiting);
  if (isWritten && location.pathname !== home) { // hosts add a slash to the name of a folder
    history.replaceState(null, "", location.pathname.replace(/\/(index\.html)?$/, "") + location.search + location.hash);
  }

  /** @param {string} advice */
  function fail(advice) {
    const box = document.getElementById("loading");
    if (!box) return addEventListener("DOMContentLoaded", () => fail(advice));
    box.children[0].textContent = "The engine cannot be loaded";
    box.children[1].textContent = advice;
  }

  const isControlled = () => workers.controller?.scriptURL === `${location.origin}${home}worker.js`; // the host may have other workers

  /** Starts the engine, and reports whether it is of another build than this page. */
  async function ping() {
    const build = await fetch(`${home}ws`).then((answer) => answer.headers.get("X-Build"), () => null);
    return build !== null && build !== root.dataset.build;
  }

  /** Keeps the engine running. With an update on its way it does not: that waits until the old worker is idle. */
  async function stayAwake() {
    const registration = await workers.getRegistration(home);
    if (!isControlled() || document.hidden || registration?.installing || registration?.waiting) return;
    if ((await ping()) && !isWritten) location.reload(); // the update came before this script
  }

  async function install() {
    const registration = isWritten ? await workers.register(`${home}worker.js`) : await workers.ready;
    const installing = registration.installing;
    installing?.addEventListener("statechange", () => {
      if (installing.state === "redundant" && !registration.active) fail("Its download has failed. Check the connection, and reload this page.");
    });
    if (!isControlled()) registration.active?.postMessage("claim"); // a forced reload bypasses the worker
    if (!installing) await registration.update().catch(() => {}); // offline, the installed version stays
  }

  if (!workers) return fail("This site needs a service worker. Open it over https, and not in a private window.");
  // The worker may have taken over while this page was on its way. A page that it has sent would come again.
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  if (isWaiting && isControlled() && !navigation?.workerStart) return location.reload();
  workers.addEventListener("controllerchange", async () => {
    if (isWaiting || (await ping())) location.reload();
  });
  install().catch(() => fail("This browser refuses its service worker. Allow this site to store data, and reload this page."));
  addEventListener("load", stayAwake);
  addEventListener("visibilitychange", stayAwake);
  setInterval(stayAwake, keepAlive);
})();
