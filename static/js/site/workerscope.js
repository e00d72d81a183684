// The global scope of a static site's service worker, and the settings that viz site has put there.

/**
 * @typedef {{path: string, hash: string, bytes: number}} Part A file that pages download into the cache.
 *
 * @typedef {object} Settings Its paths are relative to the home of the site.
 * @property {string} build changes with every change of the site
 * @property {string} base the public address
 * @property {Part[]} engine the compressed WebAssembly, in parts so that a download can go on where it has stopped
 * @property {string[]} assets scripts and style sheets
 * @property {string[]} pages routes whose pages are written as files
 * @property {Record<string, string>} linked the ID of the compressed page of each link that the site hands out
 * @property {Record<string, string>} redirects the canonical spelling of such links; both tables have a leading slash
 * @property {Record<string, Part>} traces the form that opens each published trace, by ID
 * @property {string} traceType the content type of those forms
 *
 * @typedef {object} Exchange A request, and where its response goes. engine_js.go has the other side.
 * @property {string} method
 * @property {string} url
 * @property {string} headers as JSON
 * @property {Uint8Array} body
 * @property {AbortSignal} signal
 * @property {(status: number, headers: string) => void} head
 * @property {(bytes: Uint8Array) => void} write
 * @property {() => void} end
 *
 * @typedef {(exchange: Exchange) => void} Handler
 *
 * @typedef {object} WorkerEventFields
 * @property {Request} request
 * @property {string} clientId
 * @property {(work: Promise<unknown>) => void} waitUntil
 * @property {(answer: Promise<Response>) => void} respondWith
 *
 * @typedef {Event & WorkerEventFields} WorkerEvent
 * @typedef {{url: string, navigate(url: string): Promise<unknown>}} Client
 * @typedef {{argv: string[], importObject: WebAssembly.Imports, run(instance: WebAssembly.Instance): Promise<void>}} Go
 * @typedef {object} Scope
 * @property {Settings} site
 * @property {new () => Go} Go
 * @property {(serve: Handler) => void} engineStarted
 * @property {{claim(): Promise<void>, matchAll(): Promise<Client[]>}} clients
 * @property {ServiceWorkerRegistration} registration
 * @property {() => Promise<void>} skipWaiting
 * @property {(type: string, listener: (event: WorkerEvent) => void) => void} addEventListener
 */

export const scope = /** @type {Scope} */ (/** @type {unknown} */ (self));
export const site = scope.site;
export const home = new URL(".", location.href).href;

/** @param {string} url */
export const pathOf = (url) => url.slice(home.length).split(/[?#]/)[0];

const ownRoutes = /^(s|open|import|files|help|ws)(\/|$)|^$/;

/** @param {string} url */
export const isOwnRoute = (url) => url.startsWith(home) && ownRoutes.test(pathOf(url));
