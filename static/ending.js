// A step never waits for the searches behind its endings and its outlook. The page asks for them
// afterwards, and then for the same step again.
import { root, view } from "./page.js";
import { engineReady } from "./relay.js";

/** The run whose searches are awaited. Its other steps need some of them too, so a step does not stop them. */
let awaited = "";
/** The address that was last asked for again. A server that has dropped the result is not asked for ever. */
let repeated = "";
let asking = new AbortController();

/**
 * Waits for the searches that the page owes, if any.
 * @param {string} address that of the step that is shown
 * @param {() => void} reload asks for the step that is shown by then
 */
export async function awaitEnding(address, reload) {
  const [path, query = ""] = address.split("?");
  const run = path + query.replace(/(^|&)[ka]=\d+/, "");
  if (!view()?.hasAttribute("data-pending")) repeated = "";
  else if (run !== awaited && address !== repeated) {
    asking.abort();
    asking = new AbortController();
    awaited = run;
    const { signal } = asking;
    try {
      if (root.dataset.site) await engineReady();
      await fetch(`${path}/ending?${query}`, { signal, redirect: "manual" });
      repeated = address;
      if (view()?.hasAttribute("data-pending")) reload();
    } catch {
      // The page claims nothing until a later step has asked again.
    }
    if (!signal.aborted) awaited = "";
  }
}
