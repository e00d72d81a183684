// A server that was replaced by another build.
import { isLeaving, load } from "./history.js";
import { recall, remember, root, say } from "../base/page.js";

// another has the page loaded if another build answers than the one that made it. Where two
// builds take turns, the page says so and goes on. It reports whether a page is loaded.
export function another(build, url) {
  if (!build || !root.dataset.build || build === root.dataset.build) return false;
  if (isLeaving()) return true;
  const key = "viz.builds", seen = [recall(key, "sessionStorage") ?? []].flat();
  remember(key, [...seen, build], "sessionStorage");
  if (seen.includes(build) || !recall(key, "sessionStorage")) { // without storage it would load for ever
    say("The server that answers is of another build than this page; reload the page if it looks wrong.");
    return false;
  }
  load(url);
  return true;
}
