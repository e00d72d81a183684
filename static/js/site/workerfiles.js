// Keeps the files that a reader has opened on a static site, and gives them and the published traces to the engine.
import { readParts } from "./workercache.js";
import { askEngine } from "./workerengine.js";
import { home, site } from "./workerscope.js";

/** The name of the cache. */
export const uploadCacheName = `viz ${home} uploads`;
export const fileIDPattern = /file-[0-9a-f]{20}/;
const maxUploads = 20;

/**
 * Returns the address to which the answer to a form leads, or "". The page's script gets it as JSON.
 * @param {Response} answer
 * @returns {Promise<string>}
 */
async function linkOf(answer) {
  const isJSON = answer.headers.get("Content-Type") === "application/json";
  return (isJSON ? (await answer.clone().json()).link : answer.headers.get("Location")) ?? "";
}

/**
 * Returns a form without the files and fields that its run does not use.
 * @param {FormData} form
 * @param {string[]} used the positions of files, and "text", as upload.go lists them
 */
function withOnly(form, used) {
  const kept = new FormData();
  const files = form.getAll("file").filter((file) => file instanceof File && file.name !== "");
  for (const [position, file] of files.entries()) if (used.includes(`${position}`)) kept.append("file", file);
  if (used.includes("text")) kept.append("text", form.get("text") ?? "");
  return kept;
}

/**
 * Opens a reader's files, and keeps those that the run uses: the engine forgets them when the worker stops.
 * @param {Request} request
 */
export async function openUpload(request) {
  const sent = request.clone();
  const answer = await askEngine(request);
  const id = (await linkOf(answer)).match(fileIDPattern)?.[0];
  const used = answer.headers.get("X-Used-Parts");
  if (!id || !used) return answer;
  const cache = await caches.open(uploadCacheName);
  const kept = new Response(withOnly(await sent.formData(), used.split(" ")));
  // Without room, the run lasts as long as the worker.
  await cache.put(home + id, kept).catch(console.warn);
  for (const old of (await cache.keys()).slice(0, -maxUploads)) await cache.delete(old);
  return answer;
}

/**
 * Gives the engine a form that was kept, and reports whether it has the files of an ID.
 * @param {string} id
 * @param {Response | undefined} form
 */
async function openStored(id, form) {
  if (!form) return false;
  const headers = { "Content-Type": form.headers.get("Content-Type") ?? site.traceType };
  const body = await form.arrayBuffer();
  const answer = await askEngine(new Request(`${home}files?stored=${id}`, { method: "POST", headers, body }));
  return answer.ok;
}

/**
 * Gives the engine the published or uploaded files that an address names, and reports whether it could.
 * @param {string} url
 */
export async function reopenFiles(url) {
  const id = url.match(fileIDPattern)?.[0];
  if (!id) return false;
  if (site.traces[id]) {
    if (await openStored(id, new Response(await readParts([site.traces[id]])))) return true;
    throw new Error("the engine has not opened a published trace"); // it may be busy, and "not found" would be wrong
  }
  const cache = await caches.open(uploadCacheName);
  const own = await cache.match(home + id);
  if (own) return openStored(id, own);
  // An earlier release may have given this ID to files that were opened here under another one.
  for (const request of await cache.keys()) if (await openStored(id, await cache.match(request))) return true;
  return false;
}
