// Installs the service worker of a static site, and downloads the engine that it runs. The page does
// the download, because browsers end a worker after a minute. A static host ignores the query of a
// link, so a written page with one waits for the engine. That must show at first paint, so this is
// no module.

/**
 * @typedef {{path: string, hash: string, bytes: number}} Download
 * @typedef {object} EngineStatus What worker.js says about an address.
 * @property {string} build
 * @property {string} cache where downloads go
 * @property {number} bytes of all that the address needs
 * @property {Download[]} missing
 * @property {string} [failure] why the engine does not start
 */
(() => {
  const root = document.documentElement, home = root.dataset.home, workers = navigator.serviceWorker;
  const isWritten = root.dataset.site === "written";
  const isWaiting = isWritten && (root.classList.contains("entry") || location.search !== "");
  const keepAlive = 20000; // milliseconds; browsers stop a worker that is idle for 30 seconds
  const maxSilence = 30000; // milliseconds without a byte, after which a download has failed
  const sentences = {
    loading: "Loading the engine, which runs this page in your browser. It is loaded once.",
    updating: "This site has been updated. Loading the new version…",
    starting: "Starting the engine…",
    interrupted: "The download was interrupted. Check the connection, and it goes on from here.",
    full: "This browser has no room for the engine. Free some space, or allow this site to store data.",
    refused: "This browser refuses the site's service worker. Allow this site to store data, and open it over https and outside of private windows.",
    framed: "This browser does not run the engine inside another page.",
    stuck: "The engine is ready, but the host keeps sending this page. It may be in the middle of an update.",
  };
  root.toggleAttribute("data-waiting", isWaiting);
  if (isWritten && location.pathname !== home) { // hosts add a slash to the name of a folder
    history.replaceState(null, "", location.pathname.replace(/\/(index\.html)?$/, "") + location.search + location.hash);
  }

  /** An error whose message is for the reader. */
  class Problem extends Error {}

  const shown = { sentence: sentences.loading, hasFailed: false, loaded: 0, total: 0 };

  /** @param {Partial<typeof shown>} change */
  function show(change) {
    const { sentence, hasFailed, loaded, total } = Object.assign(shown, change);
    const box = document.getElementById("loading"), link = box?.querySelector("a");
    const says = box?.querySelector("p"), bar = box?.querySelector("progress"), size = box?.querySelector("small");
    if (!box || !link || !says || !bar || !size) return;
    if (says.textContent !== sentence) says.textContent = sentence;
    box.classList.toggle("failed", hasFailed);
    link.href = location.href;
    link.hidden = top === self;
    if (total === 0) return;
    bar.value = loaded / total;
    size.textContent = `${(loaded / 1e6).toFixed(1)} of ${(total / 1e6).toFixed(1)} MB`;
  }

  /**
   * Returns the content of a file, if all of it arrives and it has its hash.
   * @param {Download} file
   */
  async function download({ path, hash }) {
    const control = new AbortController(), chunks = [];
    let silence = setTimeout(() => control.abort(), maxSilence);
    try {
      const reader = (await fetch(home + path, { cache: "no-store", signal: control.signal })).body?.getReader();
      for (let next = await reader?.read(); next?.value; next = await reader?.read()) {
        clearTimeout(silence);
        silence = setTimeout(() => control.abort(), maxSilence);
        chunks.push(next.value);
        show({ loaded: shown.loaded + next.value.length });
      }
    } finally {
      clearTimeout(silence);
    }
    const content = await new Blob(chunks).arrayBuffer(), digest = new Uint8Array(await crypto.subtle.digest("SHA-256", content));
    if (Array.from(digest, (byte) => byte.toString(16).padStart(2, "0")).join("") !== hash) throw new Error(`${path} has another hash`);
    return content;
  }

  /**
   * Asks the worker what this page lacks. If that is nothing, the worker starts the engine first.
   * @returns {Promise<EngineStatus>}
   */
  const askWorker = async () => (await fetch(`${home}ws?status=${encodeURIComponent(location.href)}`)).json();

  /** Whether this page has changed anything, so that loading it again can give another result. */
  let hasProgressed = false;

  /** Downloads what is missing, and returns the build of the running engine. */
  async function completeEngine() {
    let status = await askWorker();
    if (status.missing.length > 0) {
      const cache = await caches.open(status.cache);
      show({ total: status.bytes, loaded: status.missing.reduce((rest, file) => rest - file.bytes, status.bytes) });
      for (const file of status.missing) {
        const content = await download(file);
        await cache.put(home + file.path, new Response(content)).catch(() => Promise.reject(new Problem(sentences.full)));
      }
      hasProgressed = true;
      show({ sentence: sentences.starting });
      status = await askWorker();
    }
    if (status.missing.length > 0) throw new Error("the cache has lost a download");
    if (status.failure) throw new Problem(`The engine does not start in this browser: ${status.failure}`);
    return status.build;
  }

  const isControlled = () => workers.controller?.scriptURL === `${location.origin}${home}worker.js`; // the host may have other workers

  /**
   * Resolves when a worker has taken over, and rejects if its installation fails.
   * @param {ServiceWorker} worker
   */
  const activated = (worker) => new Promise((resolve, reject) => {
    worker.addEventListener("statechange", () => {
      if (worker.state === "activated") resolve(undefined);
      if (worker.state === "redundant") reject(new Error("the worker was not installed"));
    });
  });

  /** Registers the worker, or finds it. The page's policy accepts only a trusted address. */
  async function register() {
    try {
      if (!isWritten) return await workers.ready;
      return await workers.register(workerAddress);
    } catch (error) {
      if (workers && error instanceof TypeError) throw error; // the script has not arrived
      throw new Problem(top === self ? sentences.refused : sentences.framed);
    }
  }

  /** Makes a worker control this page. A page that is waiting gets the newest one. */
  async function installWorker() {
    const registration = await register();
    if (!registration.installing) {
      const update = registration.update().catch(() => {}); // offline, the installed version stays
      if (isWaiting) await update;
    }
    const next = registration.installing ?? registration.waiting;
    if (next && (isWaiting || !registration.active)) {
      if (registration.active) show({ sentence: sentences.updating });
      await activated(next);
      hasProgressed = true;
    }
    while (!isControlled()) { // a forced reload bypasses the worker
      registration.active?.postMessage("claim");
      await new Promise((resolve) => workers.addEventListener("controllerchange", resolve, { once: true }));
      hasProgressed = true;
    }
  }

  /** Loads the address again, from the engine. A page that has just done so in vain would never stop. */
  function handOver() {
    const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
    if (!hasProgressed && navigation?.type === "reload" && navigation.workerStart > 0) throw new Problem(sentences.stuck);
    location.reload();
  }

  /** @param {boolean} isNewWorker the worker has changed since the page was loaded */
  async function runEngine(isNewWorker) {
    const build = await completeEngine();
    if (isWaiting) return handOver();
    if (build !== root.dataset.build && (isNewWorker || !isWritten)) return location.reload();
    root.dataset.engine = "ready";
    dispatchEvent(new Event("engine"));
  }

  /** The tasks under way, which take turns. */
  let work = Promise.resolve();

  /** @param {() => Promise<void>} task */
  function enqueue(task) {
    work = work.then(task).catch((error) => show({ hasFailed: true, sentence: error instanceof Problem ? error.message : sentences.interrupted }));
  }

  const start = () => enqueue(async () => {
    show({ hasFailed: false, sentence: sentences.loading });
    await installWorker();
    await runEngine(false);
  });

  function retry() {
    hasProgressed = true;
    start();
  }

  /** Keeps the engine running. With an update on its way it does not: that waits until the old worker is idle. */
  async function stayAwake() {
    if (isWaiting || document.hidden || !isControlled()) return;
    const registration = await workers.getRegistration(home);
    if (!registration?.installing && !registration?.waiting) enqueue(() => runEngine(false));
  }

  /** @type {{createPolicy(name: string, rules: object): {createScriptURL(address: string): string}} | undefined} */
  const policies = Reflect.get(self, "trustedTypes"), address = `${home}worker.js`;
  const workerAddress = isWritten && policies ? policies.createPolicy("viz-worker", { createScriptURL: () => address }).createScriptURL(address) : address;

  addEventListener("DOMContentLoaded", () => {
    show({});
    document.querySelector("#loading button")?.addEventListener("click", retry);
  });
  addEventListener("online", () => shown.hasFailed && retry());
  start();
  if (!workers) return;
  workers.addEventListener("controllerchange", () => isWaiting || enqueue(() => runEngine(true)));
  addEventListener("visibilitychange", stayAwake);
  setInterval(stayAwake, keepAlive);
})();
