// A step never waits for the searches behind its endings and its outlook. The page asks for them
// afterwards, and then for the same step again.
import { root, view } from "./page.js";
import { engineReady } from "./relay.js";

/** The run whose searches are awaited. Its other steps need some of them too, so a step does not stop them. */
let awaited = "";
/** The address that was last asked for again. A server that has dropped the result is not asked for ever. */
let repeated = "";
/** The address that was last searched ahead of time. */
let prepared = "";
let asking = new AbortController();

/**
 * Asks the server to run the searches behind a step.
 * @param {string} address
 * @param {AbortSignal} signal
 */
async function search(address, signal) {
  const [path, query = ""] = address.split("?");
  if (root.dataset.site) await engineReady();
  await fetch(`${path}/ending?${query}`, { signal, redirect: "manual", headers: { Prefer: "return=minimal" } });
}

/** Searches for the next step of the run ahead of time, so that its outlook comes with it. */
function prepareNext() {
  const next = view()?.querySelector(".endings") && document.getElementById("go-forward")?.getAttribute("href");
  if (!next || next === prepared || awaited) return;
  prepared = next;
  asking.abort();
  asking = new AbortController();
  search(next, asking.signal).catch(() => {}); // that step then asks for itself
}

/**
 * Waits for the searches that the page owes, if any.
 * @param {string} address that of the step that is shown
 * @param {() => void} reload asks for the step that is shown by then
 */
export async function awaitEnding(address, reload) {
  const run = address.replace(/([?&])[ka]=\d+&?/, "$1");
  if (!view()?.hasAttribute("data-pending")) {
    repeated = "";
    prepareNext();
  } else if (run !== awaited && address !== repeated) {
    asking.abort();
    asking = new AbortController();
    awaited = run;
    const { signal } = asking;
    try {
      await search(address, signal);
      repeated = address;
      if (view()?.hasAttribute("data-pending")) reload();
    } catch {
      // The page claims nothing until a later step has asked again.
    }
    if (!signal.aborted) awaited = "";
  }
}
