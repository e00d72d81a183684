// The address of another step of a run, as the server would write it.
import { adjacentKeyEvent, adjacentStep } from "../base/timeline.js";

/**
 * @typedef {object} Run
 * @property {string} url
 * @property {string} [run] the address of its step, if the page has another one
 * @property {number} own the number of its own steps
 * @property {number} length also counts the tail, which follows its own steps
 * @property {number[]} [skips] the steps that Next and Back pass over
 * @property {{url: string, own: number}} [way] the run with the events along which Next leads, if the timeline does not
 *   draw them
 */

/**
 * Returns the same run at another step.
 * @param {Run} run
 * @param {number} wanted
 * @param {boolean} [drawsWay] whether a step into the way adds all of its events, and not only those up to the step
 * @returns {Run & {step: number}}
 */
export function runAtStep(run, wanted, drawsWay) {
  const step = Math.max(0, Math.min(run.length, wanted));
  const { way, length, skips } = run;
  const takesWholeWay = way && (drawsWay ? step > run.own : step >= way.own);
  if (takesWholeWay) return runAtStep({ ...way, length, skips }, step);
  if (way && step > run.own) {
    return { url: withoutLastEvents(way.url, way.own - step), step, own: step, length, skips, way };
  }
  const url = withStep(run.run ?? run.url, step, run.own);
  return { url, step, own: run.own, length, skips, way };
}

/**
 * @param {string} address
 * @param {number} count
 */
const withoutLastEvents = (address, count) =>
  address.replace(/[?&]e=[^&]*/, (events) => events.split(".").slice(0, -count).join("."));

/**
 * Returns the address of a step. The server says which parts of an address belong to a run, and in
 * which order it writes them. web/staticplay.go prerenders these spellings.
 * @param {string} address
 * @param {number} step
 * @param {number} [own] the number of the run's own steps, if that is known
 */
export function withStep(address, step, own = Infinity) {
  const [path, query = ""] = address.split("?");
  const pairs = query.split("&").filter(Boolean);
  const parts = new Map(pairs.map((pair) => /** @type {[string, string]} */ (pair.split(/=(.*)/s))));
  parts.set("k", `${step}`); // a step among the run's own
  parts.set("a", `${step - own}`); // a step of the tail
  if (step >= own) parts.delete("k");
  if (step <= own) parts.delete("a");
  const keys = document.documentElement.dataset.keys?.split(" ") ?? [];
  const text = keys
    .filter((p) => parts.has(p))
    .map((p) => `${p}=${parts.get(p)}`)
    .join("&");
  return text ? `${path}?${text}` : path;
}

/** @type {Record<string, (run: Run & {step: number}) => number>} The step to which each move leads. */
export const moveTargets = {
  start: () => 0,
  back: (run) => adjacentStep(run.step, -1, run.skips),
  forward: (run) => adjacentStep(run.step, 1, run.skips),
  "key-back": (run) => adjacentKeyEvent(run.step, -1, run.length),
  "key-forward": (run) => adjacentKeyEvent(run.step, 1, moveTargets.end(run)),
  end: (run) => (run.way ? run.own : run.length),
};
