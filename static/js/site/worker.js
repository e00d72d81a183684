// The service worker of a static site. It decides what answers each request: a cache, a written page, or the
// server's handler, which runs here as WebAssembly. viz site puts Go's loader and the site's settings before this text.
import {
  activate,
  cacheAssets,
  download,
  downloadAsset,
  downloadCacheName,
  install,
  maxAssetTime,
  MissingPartsError,
  readAsset,
  readParts,
} from "./workercache.js";
import { askEngine, ensureEngine, isEngineReady } from "./workerengine.js";
import { fileIDPattern, openUpload, reopenFiles } from "./workerfiles.js";
import { isPrerenderedLink, linkedPage, prerenderedPage, waitingPage, writtenPage } from "./workerpages.js";
import { home, isOwnRoute, pathOf, scope, site } from "./workerscope.js";

/** @import { WorkerEvent } from "./workerscope.js" */

/** The latest request of each page for the searches behind its endings. @type {Map<string, AbortController>} */
const endingRequests = new Map();

/**
 * The paths to which a form was posted, as when the reader starts a search on Check. Their written pages lack its
 * result.
 */
const postedPaths = new Set();

/**
 * Returns the EngineStatus of site.js for an address. If nothing is missing, the engine then runs.
 * @param {string} url
 */
async function statusOf(url) {
  const trace = site.traces[url.match(fileIDPattern)?.[0] ?? ""];
  const traces = trace ? [trace] : [];
  const results = await Promise.allSettled([ensureEngine(), readParts(traces)]);
  const errors = results.flatMap((result) => (result.status === "rejected" ? [result.reason] : []));
  return {
    build: site.build,
    cache: downloadCacheName,
    bytes: [...site.engine, ...traces].reduce((sum, part) => sum + part.bytes, 0),
    missing: errors.flatMap((error) => (error instanceof MissingPartsError ? error.parts : [])),
    failure: errors.find((error) => !(error instanceof MissingPartsError))?.toString(),
  };
}

/** Reports whether the host has another version of the site, which may have what this one lacks. */
const isOutdated = () =>
  download("worker.js")
    .then(async (file) => !(await file.text()).includes(`"build":"${site.build}"`))
    .catch(() => false);

/**
 * Returns the response of the engine to a GET request.
 * @param {WorkerEvent} event
 * @param {string} path
 */
async function renderWithEngine({ request, clientId }, path) {
  const control = new AbortController();
  if (path.endsWith("/ending")) {
    endingRequests.get(clientId)?.abort(); // not every browser tells the worker that a page has lost interest
    endingRequests.set(clientId, control);
  }
  const answer = await askEngine(request, control);
  if (answer.status < 400) return answer;
  const hasReopened = await reopenFiles(request.url); // a restarted engine has forgotten the opened files
  return hasReopened ? askEngine(request, control) : answer;
}

/**
 * Answers a navigation: with a written page, with a page of the engine, or with one that waits for it.
 * Only a download waits here for the engine to start, since the browser paints nothing meanwhile.
 * @param {WorkerEvent} event
 * @param {string} path
 */
async function answerNavigation(event, path) {
  const { url } = event.request;
  const mayHaveNewResults = isEngineReady() && postedPaths.has(path);
  const written = mayHaveNewResults ? undefined : ((await writtenPage(url)) ?? (await linkedPage(url)));
  if (written) return written;
  if (!isEngineReady() && !path.endsWith("/export")) {
    const early = await waitingPage(path).catch(() => undefined);
    if (early) return early;
  }
  const answer = await renderWithEngine(event, path).catch(() => undefined); // the waiting page learns the reason
  if (!answer) return waitingPage(path);
  if (answer.status >= 400 && (await isOutdated())) return waitingPage(path);
  return answer;
}

/**
 * Answers a request for a route of the handler.
 * @param {WorkerEvent} event
 * @param {string} path
 */
async function answerRoute(event, path) {
  const { request } = event;
  const { search, searchParams } = new URL(request.url);
  if (path === "ws" && searchParams.has("linked")) {
    return new Response(null, { status: isPrerenderedLink(searchParams.get("linked") ?? "") ? 200 : 204 });
  }
  if (path === "ws" && searchParams.has("status")) {
    const status = await statusOf(searchParams.get("status") ?? "");
    if (isEngineReady()) event.waitUntil(cacheAssets().catch(console.warn));
    return new Response(JSON.stringify(status));
  }
  if (path === "ws") return prerenderedPage(searchParams.get("page") ?? "");
  if (path.endsWith("/")) return Response.redirect(home + path.slice(0, -1) + search);
  if (request.method === "POST") {
    postedPaths.add(path);
    return path === "import" ? openUpload(request) : askEngine(request);
  }
  return request.mode === "navigate" ? answerNavigation(event, path) : renderWithEngine(event, path);
}

/** @param {unknown} error */
const errorResponse = (error) =>
  new Response(`This page cannot be shown: ${error}. Check the connection, and reload it.`, {
    status: 503,
    headers: { "X-Build": site.build },
  });

scope.addEventListener("install", (event) => event.waitUntil(install()));
scope.addEventListener("activate", (event) => event.waitUntil(activate()));
scope.addEventListener("message", (event) => event.waitUntil(scope.clients.claim()));
scope.addEventListener("fetch", (event) => {
  const { request } = event;
  const path = pathOf(request.url);
  if (!request.url.startsWith(home)) return;
  if (site.assets.includes(path)) {
    event.respondWith(readAsset(home + path, () => downloadAsset(path, maxAssetTime)));
  } else if (isOwnRoute(request.url)) {
    event.respondWith(answerRoute(event, path).catch(errorResponse));
  } else if (request.mode === "navigate" && request.method === "GET") {
    // The site's folder may also have pages that are not ours, so the host is asked first.
    event.respondWith(
      fetch(request).then((answer) => (answer.status === 404 ? askEngine(request).catch(() => answer) : answer)),
    );
  }
});
