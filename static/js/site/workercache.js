// The service worker's downloads from the host, and the caches that keep them from one version of the site to the next.
import { home, isOwnRoute, scope, site } from "./workerscope.js";

/** @import { Part } from "./workerscope.js" */

// The names of the caches. Downloads outlast a version, because the next one may have the same.
const buildCachePrefix = `viz ${home} build `;
export const buildCacheName = buildCachePrefix + site.build;
export const downloadCacheName = `viz ${home} downloads`;

// Milliseconds. A stalled host reports no error.
export const maxDownloadTime = 10000;
export const maxAssetTime = 30000;
const maxInstallTime = 120000;

/** @param {string} path */
export async function download(path) {
  const answer = await fetch(home + path, { cache: "no-cache", signal: AbortSignal.timeout(maxDownloadTime) });
  if (!answer.ok) throw new Error(`${path} has the status ${answer.status}`);
  return answer.blob();
}

/** An error about parts that a page has to download first. */
export class MissingPartsError extends Error {
  /** @param {Part[]} parts */
  constructor(parts) {
    super("a download is not complete");
    this.parts = parts;
  }
}

/**
 * Returns the SHA-256 of a file in hexadecimal digits.
 * @param {ArrayBuffer} content
 */
async function hashOf(content) {
  const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", content));
  return Array.from(digest, (byte) => byte.toString(16).padStart(2, "0")).join("");
}

/**
 * Returns the content of a part from the cache. It deletes a copy that lacks its hash.
 * @param {Part} part
 */
async function readPart({ path, hash }) {
  const cache = await caches.open(downloadCacheName);
  const content = await cache
    .match(home + path)
    .then((copy) => copy?.arrayBuffer())
    .catch(() => undefined);
  if (content && (await hashOf(content)) === hash) return content;
  if (content) await cache.delete(home + path);
  return undefined;
}

/**
 * Returns the content of all parts, or throws a MissingPartsError.
 * @param {Part[]} parts
 */
export async function readParts(parts) {
  const contents = await Promise.all(parts.map(readPart));
  const missing = parts.filter((_, i) => !contents[i]);
  if (missing.length > 0) throw new MissingPartsError(missing);
  return new Blob(/** @type {ArrayBuffer[]} */ (contents));
}

/**
 * Downloads a script or a style sheet. If it fails, stalls, or lacks the hash in its name, it is asked for once
 * more, past the browser's cache. That answer counts as it is, because some hosts rewrite their files.
 * @param {string} path
 * @param {number} maxTime of the first attempt, in milliseconds
 */
export async function downloadAsset(path, maxTime) {
  try {
    const answer = await fetch(home + path, { signal: AbortSignal.timeout(maxTime) });
    const hash = await hashOf(await answer.clone().arrayBuffer());
    if (path.includes(`.${hash.slice(0, 8)}.`)) return answer;
  } catch {
    // The second attempt reports what is wrong.
  }
  return fetch(home + path, { cache: "reload", signal: AbortSignal.timeout(maxInstallTime) });
}

/** Caches the scripts and style sheets that no page has needed yet, so that all pages work offline. */
export async function cacheAssets() {
  const cache = await caches.open(buildCacheName);
  const cached = new Set((await cache.keys()).map((request) => request.url));
  const missing = site.assets.filter((path) => !cached.has(home + path));
  await Promise.all(
    missing.map(async (path) => {
      const answer = await downloadAsset(path, maxInstallTime);
      if (!answer.ok) throw new Error(`${path} has the status ${answer.status}`);
      await cache.put(home + path, answer);
    }),
  );
  if (cached.has(`${home}404.html`)) return;
  await cache.add(new Request(`${home}404.html`, { cache: "no-cache", signal: AbortSignal.timeout(maxInstallTime) }));
}

/**
 * Returns a file that never changes, and keeps it for as long as this version is installed.
 * @param {string} url
 * @param {() => Promise<Response>} get downloads it
 */
export async function readAsset(url, get) {
  const cache = await caches.open(buildCacheName);
  const cached = await cache.match(url);
  if (cached) return cached;
  const answer = await get();
  if (answer.ok) cache.put(url, answer.clone()).catch(console.warn);
  return answer;
}

/**
 * Installs the worker. An update caches all assets first. The first worker does that later, since a reader waits for
 * it.
 */
export async function install() {
  if (scope.registration.active) await cacheAssets();
  await scope.skipWaiting();
}

/** Deletes what only earlier versions needed, and takes control of the open pages. */
export async function activate() {
  const old = (await caches.keys()).filter((name) => name.startsWith(buildCachePrefix) && name !== buildCacheName);
  const replacesRelease04 = old.length > 0 && !(await caches.has(downloadCacheName));
  for (const name of old) await caches.delete(name);
  const cache = await caches.open(downloadCacheName);
  const needed = new Set([...site.engine, ...Object.values(site.traces)].map((part) => home + part.path));
  for (const request of await cache.keys()) if (!needed.has(request.url)) await cache.delete(request);
  await scope.clients.claim();
  if (!replacesRelease04) return;
  // If its engine was truncated, release 0.4 showed a plain text page, which cannot reload itself.
  // A navigation waits for this function to end, so it is not awaited.
  for (const client of await scope.clients.matchAll()) {
    if (isOwnRoute(client.url)) client.navigate(client.url).catch(console.warn);
  }
}
