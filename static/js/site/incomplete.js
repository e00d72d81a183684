// A browser never asks twice for a style sheet or a script, and says nothing if one is missing. So a page
// of a static site then loads itself once more, and tells the reader if that has not helped. This must
// listen before the other files arrive, so it is not a module, and comes first.
(() => {
  const storageKey = "viz.reloaded";
  const maxReloadDelay = 2000; // milliseconds from the call of reload to the beginning of the new page
  const listening = new AbortController();
  const { signal } = listening;

  /** Reloads the page, and reports whether it does. It does not if this page is itself the result of such a reload. */
  function reloadOnce() {
    try {
      if (Math.abs(performance.timeOrigin - Number(sessionStorage.getItem(storageKey))) < maxReloadDelay) return false;
      sessionStorage.setItem(storageKey, `${Date.now()}`);
    } catch {
      return false; // without storage, the reloads might never end
    }
    location.reload();
    return true;
  }

  function tellReader() {
    const notice = Object.assign(document.createElement("p"), { id: "incomplete", className: "notices" });
    notice.setAttribute("role", "alert");
    notice.textContent = "A part of this page has not loaded. Check the connection, and reload the page.";
    document.body.prepend(notice);
  }

  /** @param {Event} event */
  function handleLoadError({ target }) {
    if (!(target instanceof Element && target.matches("script, link[rel=stylesheet]"))) return;
    listening.abort();
    if (reloadOnce()) return;
    if (document.body) tellReader();
    else addEventListener("DOMContentLoaded", tellReader);
  }

  addEventListener("error", handleLoadError, { capture: true, signal });
  // Leaving a page cancels its requests, and a reload would take the reader back.
  for (const type of ["beforeunload", "load"]) addEventListener(type, () => listening.abort(), { signal });
})();
