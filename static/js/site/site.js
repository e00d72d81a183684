// Installs the service worker of a static site, and downloads the engine that it runs. The page does the download,
// because browsers end a worker after a minute. A static host ignores a link's query, so a page with one shows a notice
// until the worker or the engine has the right page. The notice must show at first paint, so this is not a module.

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
  const root = document.documentElement;
  const home = root.dataset.home;
  const workers = navigator.serviceWorker;
  const isPrerendered = root.dataset.site !== "engine";
  const hasOtherState = !/^(\?back=[^&]*)?$/.test(location.search); // the way back changes only a link
  const isWaiting = root.dataset.site === "written" && (root.classList.contains("entry") || hasOtherState);
  // A static host cannot forbid frames. So the engine stays out of them, unless it is to replace this page with /embed.
  const isReadOnly = top !== self && !(isWaiting && /\/embed\/?$/.test(location.pathname));
  // Each wait has a limit, in milliseconds: a stopped worker or a stalled host reports no error.
  const keepAliveInterval = 20000; // browsers stop a worker that is idle for 30 seconds
  const maxSilence = 30000; // of the worker, the cache, or a download
  const maxUpdateCheck = 3000; // after which the installed version is used
  const maxFirstReload = 10000; // doubles with each reload
  const firstPause = 500; // before another attempt; doubles with each one
  const maxAttempts = 3; // in a row, until the reader is asked
  const maxReloads = 3; // in a row, until the reader is asked
  const purpose = /\/shared-notes\/?$/.test(location.pathname) ? "opens the shared notes" : "runs this page";
  const sentences = {
    loading: `Loading the engine, which ${purpose} in your browser. It is loaded once.`,
    kept: "Waiting for the engine, which is loaded once. Then this page goes on by itself.",
    file: "Your file is on its way, so stay on this page. It needs the engine, which is loaded once.",
    updating: "This site has been updated. Loading the new version…",
    starting: "Starting the engine…",
    opening: "Opening the page…",
    saving: "Your browser is saving the file.",
    silent: "The site does not answer. Check the connection.",
    interrupted: "The download was interrupted. Check the connection, and it goes on from here.",
    full: "This browser has no room for the engine. Free some space, or allow this site to store data.",
    refused:
      "This browser refuses the site's service worker. Allow this site to store data, and open it over https and outside of private windows.",
    framed: "This browser does not run the engine inside another page.",
    readOnly: "This page does not run inside another page.",
    stuck: "The engine is ready, but this page does not open. The site may be in the middle of an update.",
  };
  if (isWaiting) root.dataset.waiting = "page";
  if (isPrerendered && location.pathname !== home) {
    const path = location.pathname.replace(/\/(index\.html)?$/, ""); // hosts add a slash to the name of a folder
    history.replaceState(history.state, "", path + location.search + location.hash);
  }
  if (!isWaiting && history.state?.reloads) history.replaceState(null, "");

  /** An error whose message is for the reader, and that another attempt will not cure. */
  class PermanentError extends Error {}

  /** The error of a wait that has reached its limit. */
  class TimeoutError extends Error {}

  /**
   * Returns the result of a promise, or rejects after maxSilence.
   * @template T
   * @param {Promise<T>} promise
   * @returns {Promise<T>}
   */
  const withTimeout = (promise) =>
    new Promise((resolve, reject) => {
      const silenceIsLong = () => reject(new TimeoutError());
      const timer = setTimeout(silenceIsLong, maxSilence);
      promise.then(resolve, reject).finally(() => clearTimeout(timer));
    });

  const notice = { sentence: sentences.loading, hasFailed: false, loaded: 0, total: 0 };

  /** What the reader has asked Share for before the engine was ready: "file", "text" or "". */
  let pendingShare = "";

  function loadingSentence() {
    if (pendingShare === "file") return sentences.file;
    return root.dataset.waiting === "press" ? sentences.kept : sentences.loading;
  }

  /** @param {Partial<typeof notice>} change */
  function showNotice(change) {
    const { sentence, hasFailed, loaded, total } = Object.assign(notice, change);
    const box = document.getElementById("loading");
    const link = box?.querySelector("a");
    const says = box?.querySelector("p");
    const bar = box?.querySelector("progress");
    const size = box?.querySelector("small");
    if (!box || !link || !says || !bar || !size) return;
    const text = sentence === sentences.loading ? loadingSentence() : sentence;
    if (says.textContent !== text) says.textContent = text;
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
    const control = new AbortController();
    const chunks = [];
    try {
      const response = await withTimeout(fetch(home + path, { cache: "no-store", signal: control.signal }));
      const reader = response.body?.getReader();
      while (reader) {
        const { value } = await withTimeout(reader.read());
        if (!value) break;
        chunks.push(value);
        showNotice({ loaded: notice.loaded + value.length });
      }
    } finally {
      control.abort();
    }
    const content = await new Blob(chunks).arrayBuffer();
    const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", content));
    const actualHash = Array.from(digest, (byte) => byte.toString(16).padStart(2, "0")).join("");
    if (actualHash !== hash) throw new Error(`${path} has another hash`);
    return content;
  }

  /**
   * Asks the worker what this page lacks. If that is nothing, the worker starts the engine first.
   * @returns {Promise<EngineStatus>}
   */
  const askWorker = () =>
    withTimeout(fetch(`${home}ws?status=${encodeURIComponent(location.href)}`).then((answer) => answer.json()));

  /**
   * Reports whether the worker has the page of an address, which then needs no engine.
   * @param {string} url
   */
  const hasPrerenderedPage = async (url) =>
    (await withTimeout(fetch(`${home}ws?linked=${encodeURIComponent(url)}`))).status === 200;

  /** The attempts that have failed since something last succeeded. */
  let failures = 0;

  /** Downloads what is missing, and returns the build of the running engine. */
  async function completeEngine() {
    showNotice({ sentence: sentences.starting });
    let status = await askWorker();
    const { build } = status;
    if (status.missing.length > 0) {
      const cache = await withTimeout(caches.open(status.cache));
      const loaded = status.missing.reduce((rest, file) => rest - file.bytes, status.bytes);
      showNotice({ sentence: sentences.loading, total: status.bytes, loaded });
      for (const file of status.missing) {
        const content = await download(file);
        const stored = cache.put(home + file.path, new Response(content));
        await withTimeout(stored.catch(() => Promise.reject(new PermanentError(sentences.full))));
        failures = 0;
      }
      showNotice({ sentence: sentences.starting });
      status = await askWorker();
    }
    if (status.missing.length > 0 && status.build !== build) throw new Error("the site has been updated meanwhile");
    if (status.missing.length > 0) throw new PermanentError(sentences.full);
    if (status.failure) throw new PermanentError(`The engine does not start in this browser: ${status.failure}`);
    return status.build;
  }

  const scriptURL = `${location.origin}${home}worker.js`; // the host may have other workers
  const isControlled = () => workers.controller?.scriptURL === scriptURL;

  /**
   * Resolves when a worker has taken over, and rejects if its installation fails.
   * @param {ServiceWorker} worker
   */
  const waitUntilActivated = (worker) =>
    new Promise((resolve, reject) => {
      worker.addEventListener("statechange", () => {
        if (worker.state === "activated") resolve(undefined);
        if (worker.state === "redundant") reject(new Error("the worker was not installed"));
      });
    });

  /** Finds the worker, or registers it. The page's policy accepts only a trusted address. */
  async function registerWorker() {
    try {
      const found = await workers.getRegistration(home); // unlike register, it does not wait for a stalled update
      if (found?.active?.scriptURL === scriptURL) return found;
      return await (isPrerendered ? workers.register(workerAddress) : workers.ready);
    } catch (error) {
      if (workers && error instanceof TypeError) throw error; // the script has not arrived
      throw new PermanentError(top === self ? sentences.refused : sentences.framed);
    }
  }

  /**
   * Looks for a newer worker. A waiting page waits for it, unless the host is offline or stalls.
   * @param {ServiceWorkerRegistration} registration
   */
  async function updateWorker(registration) {
    const check = registration.installing ? undefined : registration.update().catch(() => {});
    if (!isWaiting) return;
    const timeLimit = new Promise((resolve) => {
      const updateIsLate = () => resolve(undefined);
      setTimeout(updateIsLate, maxUpdateCheck);
    });
    await Promise.race([check, timeLimit]);
    const next = registration.installing ?? registration.waiting;
    if (!next) return;
    showNotice({ sentence: sentences.updating });
    await withTimeout(waitUntilActivated(next)).catch(() => {});
  }

  /** Makes a worker control this page. */
  async function installWorker() {
    const registration = await withTimeout(registerWorker());
    const first = registration.installing ?? registration.waiting;
    if (registration.active) await updateWorker(registration);
    else if (first) await withTimeout(waitUntilActivated(first));
    // After a forced reload, the worker is active but does not control the page.
    while (!isControlled()) {
      registration.active?.postMessage("claim");
      await withTimeout(
        new Promise((resolve) => workers.addEventListener("controllerchange", resolve, { once: true })),
      );
    }
  }

  /**
   * Loads the address again, from the worker. If the worker stops meanwhile, the browser waits forever,
   * so it is repeated. The history counts the reloads, since they may also bring this page back.
   */
  function reloadFromWorker() {
    const reloads = history.state?.reloads ?? 0;
    history.replaceState(reloads < maxReloads ? { reloads: reloads + 1 } : null, "");
    if (reloads >= maxReloads) return showNotice({ hasFailed: true, sentence: sentences.stuck });
    const isFile = location.pathname.endsWith("/export"); // this page stays when the file has arrived
    showNotice({ sentence: isFile ? sentences.saving : sentences.opening });
    if (!isFile) setTimeout(reloadIsLate, maxFirstReload * 2 ** reloads);
    location.reload();
  }

  function reloadIsLate() {
    stop(); // Chromium ignores a navigation that repeats the pending one
    reloadFromWorker();
  }

  /** On a step page navigation.js takes this over, because it knows what is wanted and what is playing. */
  function loadNewVersion() {
    const isUnhandled = dispatchEvent(new Event("outdated", { cancelable: true }));
    if (isUnhandled) location.reload();
  }

  /** @param {boolean} isNewWorker the worker has changed since the page was loaded */
  async function runEngine(isNewWorker) {
    const build = await completeEngine();
    if (isWaiting) return reloadFromWorker();
    if (build !== root.dataset.build && (isNewWorker || !isPrerendered)) return loadNewVersion();
    root.dataset.engine = "ready";
    delete root.dataset.waiting;
    pendingShare = "";
    dispatchEvent(new Event("engine"));
    pendingAction?.();
    pendingAction = undefined;
  }

  /** Submits the form that waits for the engine. Steps wait in navigation.js. @type {(() => void) | undefined} */
  let pendingAction;

  /**
   * Says whether the newest press waits for the engine.
   * @param {boolean} waits
   * @param {() => void} [action] repeats it
   */
  function setPressWaiting(waits, action) {
    pendingAction = action;
    if (waits) root.dataset.waiting = "press";
    else if (pendingShare) root.dataset.waiting = "share";
    else delete root.dataset.waiting;
    showNotice({});
    if (waits && notice.hasFailed) reportFailure(notice.sentence);
  }

  /**
   * Postpones a form that needs the engine.
   * @param {SubmitEvent} event
   */
  function postponeSubmit(event) {
    const form = /** @type {HTMLFormElement} */ (event.target);
    const saves = !root.dataset.scripted && event.submitter?.matches("#save, #save-page"); // until share.js runs
    const mustWait = saves || form.getAttribute("method") === "post"; // any other form leads to a waiting page
    if (root.dataset.engine || !mustWait) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    setPressWaiting(true, () => form.requestSubmit(event.submitter));
  }

  function listenForEarlyPresses() {
    addEventListener("early-press", (event) => setPressWaiting(/** @type {CustomEvent<boolean>} */ (event).detail));
    addEventListener("early-share", (event) => {
      // A text has its own status line.
      if (pendingShare !== "file") pendingShare = /** @type {CustomEvent<string>} */ (event).detail;
      root.dataset.waiting ??= "share";
      showNotice({});
    });
    addEventListener("submit", postponeSubmit, true);
  }

  /**
   * Says why the engine is missing, and has navigation.js drop the inputs that wait for it.
   * @param {string} sentence
   */
  function reportFailure(sentence) {
    showNotice({ hasFailed: true, sentence });
    dispatchEvent(new Event("engine-failed"));
  }

  /**
   * Runs a task until it succeeds, or until the reader has to be asked.
   * @param {() => Promise<void>} task
   */
  async function runWithRetries(task) {
    failures = 0;
    for (;;) {
      try {
        return await task();
      } catch (error) {
        if (error instanceof PermanentError) return reportFailure(error.message);
        failures++;
        const sentence = error instanceof TimeoutError ? sentences.silent : sentences.interrupted;
        if (failures >= maxAttempts) return reportFailure(sentence);
        await new Promise((resolve) => {
          const attemptIsDue = () => resolve(undefined);
          setTimeout(attemptIsDue, firstPause * 2 ** (failures - 1));
        });
      }
    }
  }

  /** Resolves when the last queued task has ended. Tasks run one at a time. */
  let taskQueue = Promise.resolve();

  /** @param {() => Promise<void>} task */
  function enqueueTask(task) {
    taskQueue = taskQueue.then(() => runWithRetries(task));
  }

  const startEngine = () =>
    enqueueTask(async () => {
      showNotice({ hasFailed: false, sentence: sentences.loading });
      await installWorker();
      if (isWaiting && !history.state?.reloads && (await hasPrerenderedPage(location.href))) return reloadFromWorker();
      if (!isWaiting) {
        root.dataset.worker = "ready";
        dispatchEvent(new Event("worker"));
      }
      await runEngine(false);
    });

  /** Keeps the engine running, unless an update is pending. An update takes over only when the old worker is idle. */
  async function keepWorkerAwake() {
    if (isWaiting || document.hidden || !isControlled()) return;
    const registration = await workers.getRegistration(home);
    if (!registration?.installing && !registration?.waiting) enqueueTask(() => runEngine(false));
  }

  /** @type {{createPolicy(name: string, rules: object): {createScriptURL(address: string): string}} | undefined} */
  const policies = Reflect.get(self, "trustedTypes");
  const address = `${home}worker.js`;
  const workerAddress =
    isPrerendered && policies
      ? policies.createPolicy("viz-worker", { createScriptURL: () => address }).createScriptURL(address)
      : address;

  if (isPrerendered && !isWaiting) listenForEarlyPresses();
  if (isReadOnly) {
    addEventListener("DOMContentLoaded", () => {
      showNotice({ hasFailed: true, sentence: sentences.readOnly });
      document.querySelector("#loading button")?.remove();
    });
    return;
  }
  addEventListener("DOMContentLoaded", () => {
    showNotice({});
    document.querySelector("#loading button")?.addEventListener("click", startEngine);
  });
  addEventListener("online", () => notice.hasFailed && startEngine());
  startEngine();
  if (!workers) return;
  workers.addEventListener("controllerchange", () => isWaiting || enqueueTask(() => runEngine(true)));
  addEventListener("visibilitychange", keepWorkerAwake);
  setInterval(keepWorkerAwake, keepAliveInterval);
})();
