// The address of another step of a run, as the server would write it.

/**
 * Returns the same run at another step. The server says which parts of an address belong to a run,
 * and in which order it writes them.
 * @param {{url: string, run?: string, own: number, length: number}} run its length includes the tail, which follows its own steps
 * @param {number} wanted
 */
export function at(run, wanted) {
  const step = Math.max(0, Math.min(run.length, wanted));
  const [path, query = ""] = (run.run ?? run.url).split("?");
  const parts = new Map(query.split("&").filter(Boolean).map((p) => /** @type {[string, string]} */ (p.split(/=(.*)/s))));
  parts.set("k", `${step}`).set("a", `${step - run.own}`);
  if (step >= run.own) parts.delete("k");
  if (step <= run.own) parts.delete("a");
  const keys = document.documentElement.dataset.keys?.split(" ") ?? [];
  const text = keys.filter((p) => parts.has(p)).map((p) => `${p}=${parts.get(p)}`).join("&");
  return { url: text ? `${path}?${text}` : path, step, own: run.own, length: run.length };
}
