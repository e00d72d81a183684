// The service worker of a static site. It hands requests to the server's handler, which runs here
// as WebAssembly. viz site puts Go's loader and the settings of the site before this text.

/**
 * @typedef {object} Settings Its paths are relative to the home of the site.
 * @property {string} build changes with every change of the site
 * @property {string} base the public address
 * @property {string} engine the compressed WebAssembly
 * @property {string[]} assets scripts and style sheets
 * @property {string[]} pages routes whose pages are written as files
 * @property {Record<string, string>} traces the form that opens each published trace, by ID
 * @property {string} traceType the content type of those forms
 *
 * @typedef {object} Exchange A request, and where its response goes. site_js.go has the other side.
 * @property {string} method
 * @property {string} url
 * @property {string} headers as JSON
 * @property {Uint8Array} body
 * @property {AbortSignal} signal
 * @property {(status: number, headers: string) => void} head
 * @property {(bytes: Uint8Array) => void} write
 * @property {() => void} end
 *
 * @typedef {(exchange: Exchange) => void} Engine
 * @typedef {Event & {request: Request, clientId: string, waitUntil(work: Promise<unknown>): void, respondWith(answer: Promise<Response>): void}} WorkerEvent
 * @typedef {{argv: string[], importObject: WebAssembly.Imports, run(instance: WebAssembly.Instance): Promise<void>}} Go
 * @typedef {object} Scope
 * @property {Settings} site
 * @property {new () => Go} Go
 * @property {(engine: Engine) => void} engineStarted
 * @property {{claim(): Promise<void>}} clients
 * @property {() => Promise<void>} skipWaiting
 * @property {(type: string, listener: (event: WorkerEvent) => void) => void} addEventListener
 */

const scope = /** @type {Scope} */ (/** @type {unknown} */ (self));
const site = scope.site, home = new URL(".", location.href).href;
const versions = `viz ${home} build `, version = versions + site.build, uploads = `viz ${home} uploads`; // names of caches
const maxUploads = 20;
const ownRoutes = /^(s|open|import|files|help|ws)(\/|$)|^$/;
const fileID = /file-[0-9a-f]{20}/;

/** @param {string} path */
async function download(path) {
  const answer = await fetch(home + path, { cache: "no-cache" });
  if (!answer.ok) throw new Error(`${path} has the status ${answer.status}`);
  return answer;
}

/** Returns the unpacked engine, and downloads it unless some version of the site has it. */
async function loadEngine() {
  const cached = await caches.match(home + site.engine);
  if (cached) return cached;
  const unpacked = (await download(site.engine)).body?.pipeThrough(new DecompressionStream("gzip"));
  const engine = new Response(unpacked, { headers: { "Content-Type": "application/wasm" } });
  await (await caches.open(version)).put(home + site.engine, engine.clone());
  return engine;
}

async function install() {
  const cache = await caches.open(version);
  const [engine] = await Promise.all([loadEngine(), cache.addAll(site.assets.map((path) => home + path))]);
  if (!(await cache.match(home + site.engine))) await cache.put(home + site.engine, engine);
  await scope.skipWaiting();
}

async function activate() {
  for (const name of await caches.keys()) if (name.startsWith(versions) && name !== version) await caches.delete(name);
  await scope.clients.claim();
}

/** @type {Promise<Engine> | undefined} */
let running;
/** The latest request of each page that the engine is still answering. @type {Map<string, AbortController>} */
const unfinished = new Map();

/** Returns the engine. It starts one at first, and after a crash. */
function engine() {
  running ??= new Promise((resolve, reject) => {
    const go = new scope.Go();
    go.argv = ["viz", site.base, site.build];
    scope.engineStarted = resolve;
    WebAssembly.instantiateStreaming(loadEngine(), go.importObject).then(({ instance }) => go.run(instance)).catch(reject).finally(() => {
      running = undefined;
      reject(new Error("the engine has ended"));
    });
  });
  return running;
}

/**
 * Returns the response of the handler. Its body is a stream.
 * @param {Request} request
 * @param {AbortController} control ends the request
 * @returns {Promise<Response>}
 */
async function handle(request, control = new AbortController()) {
  const body = new Uint8Array(request.method === "POST" ? await request.arrayBuffer() : new ArrayBuffer(0)), serve = await engine();
  return new Promise((resolve) => {
    /** @type {ReadableStreamDefaultController | undefined} */
    let out;
    const stream = new ReadableStream({
      start(controller) { out = controller; },
      cancel() { out = undefined; control.abort(); },
    });
    serve({
      method: request.method, url: request.url, headers: JSON.stringify(Object.fromEntries(request.headers)), body, signal: control.signal,
      head(status, text) {
        const headers = new Headers({ ...JSON.parse(text), "X-Build": site.build }), to = headers.get("Location");
        resolve(to ? Response.redirect(new URL(to, request.url), status) : new Response(stream, { status, headers }));
      },
      write: (bytes) => out?.enqueue(bytes),
      end: () => out?.close(),
    });
  });
}

/**
 * Opens a reader's files, and keeps their form: the engine forgets them when the worker stops.
 * @param {Request} request
 */
async function upload(request) {
  const form = await request.clone().arrayBuffer(), answer = await handle(request);
  const id = answer.headers.get("Location")?.match(fileID)?.[0];
  if (!id) return answer;
  const cache = await caches.open(uploads), headers = { "Content-Type": request.headers.get("Content-Type") ?? "" };
  await cache.put(home + id, new Response(form, { headers })).catch(console.warn); // without room, the run lasts as long as the worker
  for (const old of (await cache.keys()).slice(0, -maxUploads)) await cache.delete(old);
  return answer;
}

/**
 * Gives the engine the published or uploaded files that an address names, and reports whether it could.
 * @param {string} url
 */
async function reopen(url) {
  const id = url.match(fileID)?.[0] ?? "";
  const form = site.traces[id] ? await download(site.traces[id]) : await caches.match(home + id, { cacheName: uploads });
  if (!form) return false;
  const headers = { "Content-Type": site.traces[id] ? site.traceType : form.headers.get("Content-Type") ?? "" };
  return (await handle(new Request(`${home}files`, { method: "POST", headers, body: await form.arrayBuffer() }))).ok;
}

/**
 * Answers a request for a route of the handler.
 * @param {WorkerEvent} event
 * @param {string} path
 */
async function route({ request, clientId }, path) {
  const { search } = new URL(request.url);
  if (path === "ws") return engine().then(() => new Response(null, { status: 204, headers: { "X-Build": site.build } }));
  if (path.endsWith("/")) return Response.redirect(home + path.slice(0, -1) + search);
  if (request.method === "POST") return path === "import" ? upload(request) : handle(request);
  if (request.mode === "navigate" && !search && site.pages.includes(path)) {
    const page = await download(path && `${path}/`).catch(() => undefined); // offline, the engine renders it
    if (page) return new Response(page.body, { headers: { "Content-Type": "text/html; charset=utf-8" } });
  }
  const control = new AbortController();
  unfinished.get(clientId)?.abort(); // not every browser tells the worker that a page has lost interest
  unfinished.delete(clientId);
  if (path.endsWith("/danger")) unfinished.set(clientId, control);
  const answer = await handle(request, control);
  return answer.status >= 400 && (await reopen(request.url)) ? handle(request, control) : answer;
}

/** @param {unknown} error */
const failure = (error) => new Response(`This page cannot be shown: ${error}. Check the connection, and reload it.`, { status: 503 });

scope.addEventListener("install", (event) => event.waitUntil(install()));
scope.addEventListener("activate", (event) => event.waitUntil(activate()));
scope.addEventListener("message", (event) => event.waitUntil(scope.clients.claim()));
scope.addEventListener("fetch", (event) => {
  const { request } = event, path = request.url.slice(home.length).split(/[?#]/)[0];
  if (!request.url.startsWith(home)) return;
  if (site.assets.includes(path)) event.respondWith(caches.match(request.url).then((cached) => cached ?? fetch(request)));
  else if (ownRoutes.test(path)) event.respondWith(route(event, path).catch(failure));
  else if (request.mode === "navigate" && request.method === "GET") { // the folder may have other pages, too
    event.respondWith(fetch(request).then((answer) => (answer.status === 404 ? handle(request) : answer)));
  }
});
