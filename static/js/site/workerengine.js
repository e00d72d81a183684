// Runs the server's handler as WebAssembly in the service worker, and hands requests to it.
import { readParts } from "./workercache.js";
import { scope, site } from "./workerscope.js";

/** @import { Go, Handler } from "./workerscope.js" */
/** @typedef {{serve: Handler, exit: AbortSignal}} Engine The signal aborts when the program has ended. */

/** @type {Promise<Engine> | undefined} */
let runningEngine;
let hasStarted = false;

/** Reports whether the engine answers at once. */
export const isEngineReady = () => hasStarted;

/** @param {Go} go */
async function instantiate(go) {
  const unpacked = (await readParts(site.engine)).stream().pipeThrough(new DecompressionStream("gzip"));
  return WebAssembly.instantiateStreaming(
    new Response(unpacked, { headers: { "Content-Type": "application/wasm" } }),
    go.importObject,
  );
}

/** Returns the engine. It starts one on the first call, and again after a crash. */
export function ensureEngine() {
  runningEngine ??= new Promise((resolve, reject) => {
    const go = new scope.Go();
    const exit = new AbortController();
    go.argv = ["viz", site.base, site.build];
    scope.engineStarted = (serve) => {
      hasStarted = true;
      resolve({ serve, exit: exit.signal });
    };
    instantiate(go)
      .then(({ instance }) => go.run(instance))
      .then(
        () => new Error("the engine has ended"),
        (error) => error,
      )
      .then((error) => {
        runningEngine = undefined;
        hasStarted = false;
        exit.abort(error);
        reject(error);
      });
  });
  return runningEngine;
}

/**
 * Returns the response of the handler. Its body is a stream. Both fail if the engine exits.
 * @param {Request} request
 * @param {AbortController} control ends the request
 * @returns {Promise<Response>}
 */
export async function askEngine(request, control = new AbortController()) {
  const body = new Uint8Array(request.method === "POST" ? await request.arrayBuffer() : new ArrayBuffer(0));
  const { serve, exit } = await ensureEngine();
  return new Promise((resolve, reject) => {
    /** @type {ReadableStreamDefaultController | undefined} */
    let out;
    const stream = new ReadableStream({
      start(controller) {
        out = controller;
      },
      cancel() {
        out = undefined;
        control.abort();
      },
    });
    const fail = () => {
      out?.error(exit.reason);
      reject(exit.reason);
    };
    if (exit.aborted) return fail();
    exit.addEventListener("abort", fail);
    serve({
      method: request.method,
      url: request.url,
      headers: JSON.stringify(Object.fromEntries(request.headers)),
      body,
      signal: control.signal,
      head(status, text) {
        const headers = new Headers({ ...JSON.parse(text), "X-Build": site.build });
        const to = headers.get("Location");
        if (to) headers.set("Location", new URL(to, request.url).href);
        resolve(new Response(to ? null : stream, { status, headers }));
      },
      write: (bytes) => out?.enqueue(bytes),
      end() {
        exit.removeEventListener("abort", fail);
        out?.close();
      },
    });
  });
}
