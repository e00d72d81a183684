// Takes the place of the WebSocket on a static site. It asks the service worker for the changing
// part of a page, and delivers it as the server's socket does.

const { dataset } = document.documentElement;

/** Reports whether this is a written page whose engine site.js is still loading. */
export const awaitsEngine = () => Boolean(dataset.site) && dataset.site !== "engine" && !dataset.engine;

/** Resolves when the engine answers the requests of this page. */
export const engineReady = () => new Promise((resolve) => {
  if (awaitsEngine()) addEventListener("engine", resolve, { once: true });
  else resolve(undefined);
});

/**
 * Tells site.js of a press that has to wait for the engine. It says so, or goes to the link if that
 * has a written page.
 * @param {string} [link]
 */
export function reportEarlyPress(link = "") {
  if (awaitsEngine() && dataset.waiting !== "page") dispatchEvent(new CustomEvent("early-press", { detail: link }));
}

const maxSilence = 30000; // milliseconds; a worker that stops may leave a request without an answer

export class Relay {
  /** @type {number} */
  readyState = WebSocket.CONNECTING;
  onopen = () => {};
  onclose = () => {};
  /** @type {(message: {data: string}) => void} */
  onmessage = () => {};

  /** @param {string} address of the socket; the worker answers it when the engine has started */
  constructor(address) {
    engineReady().then(() => fetch(address, { signal: AbortSignal.timeout(maxSilence) })).then((answer) => {
      if (!answer.ok || this.readyState === WebSocket.CLOSED) return this.close();
      this.readyState = WebSocket.OPEN;
      this.onopen();
    }, () => this.close());
  }

  /** @param {string} message JSON with the number of a request, an address, and the parts to leave out */
  async send(message) {
    const { id, url, closed = [] } = JSON.parse(message);
    let data;
    try {
      const answer = await fetch(url, { headers: { "X-Fragment": "1", "X-Closed": closed.join(" ") } });
      const at = new URL(answer.url);
      const head = { id, url: at.pathname + at.search, status: answer.status, build: answer.headers.get("X-Build") };
      data = `${JSON.stringify(head)}\n${answer.headers.has("X-Fragment") ? await answer.text() : ""}`;
    } catch {
      return this.close();
    }
    if (this.readyState === WebSocket.OPEN) this.onmessage({ data });
  }

  close() {
    if (this.readyState === WebSocket.CLOSED) return;
    this.readyState = WebSocket.CLOSED;
    this.onclose();
  }
}
