// The pages that the service worker can give without the engine, because viz site has written them.
import { buildCacheName, download, maxDownloadTime, readAsset } from "./workercache.js";
import { fileIDPattern, uploadCacheName } from "./workerfiles.js";
import { home, pathOf, site } from "./workerscope.js";

/** @param {string} url */
const linkOf = (url) => url.slice(home.length - 1).split("#")[0];

/**
 * Reports whether the site has a prerendered page for an address with a query.
 * @param {string} url
 */
export function isPrerenderedLink(url) {
  if (!url.startsWith(home)) return false;
  const link = linkOf(url);
  const canonical = site.redirects[link];
  if (!canonical) return link in site.linked;
  return canonical in site.linked || site.pages.includes(canonical.slice(1)); // such as a chapter with its own digest
}

/**
 * Returns a new response, because a navigation refuses a redirected one.
 * @param {Blob} file
 * @param {Record<string, string>} [headers]
 */
const asPage = (file, headers) =>
  new Response(file, { headers: { "Content-Type": "text/html; charset=utf-8", ...headers } });

/**
 * Returns the host's page for a path, on which site.js downloads what is missing.
 * @param {string} path
 */
export async function waitingPage(path) {
  const id = path.match(fileIDPattern)?.[0];
  // The host must not learn of it.
  const isPrivate = id && (await caches.match(home + id, { cacheName: uploadCacheName }));
  const file = isPrivate ? undefined : await download(path && `${path}/`).catch(() => undefined);
  if (file) return asPage(file);
  const cached = await caches.match(`${home}404.html`, { cacheName: buildCacheName });
  return asPage((await cached?.blob()) ?? (await download("404.html")));
}

/**
 * Returns the written page of a link, a redirect to it, or undefined. Like the engine's page, it cannot be framed.
 * @param {string} url
 */
export async function linkedPage(url) {
  if (!isPrerenderedLink(url)) return undefined;
  const link = linkOf(url);
  const canonical = site.redirects[link];
  if (canonical) return Response.redirect(home + canonical.slice(1));
  const address = `${home}static/page.${site.linked[link]}.bin`;
  try {
    const file = await readAsset(address, () => fetch(address, { signal: AbortSignal.timeout(maxDownloadTime) }));
    const html = await new Response(file.body?.pipeThrough(new DecompressionStream("gzip"))).blob();
    return asPage(html, { "Content-Security-Policy": "frame-ancestors 'none'" });
  } catch {
    // The host has another version or is unreachable, or the checksum is wrong.
    await (await caches.open(buildCacheName)).delete(address);
    return undefined;
  }
}

/**
 * Returns the written page of an address without a query, or undefined.
 * @param {string} url
 */
export async function writtenPage(url) {
  const path = pathOf(url);
  if (new URL(url).search || !site.pages.includes(path)) return undefined;
  return download(path && `${path}/`).then(asPage, () => undefined); // offline, the engine renders it
}

/**
 * Answers prerendered.js with the page of an address and its canonical spelling, or with no content.
 * @param {string} url
 */
export async function prerenderedPage(url) {
  const link = linkOf(url);
  const canonical = home + (site.redirects[link] ?? link).slice(1);
  const page = (await writtenPage(canonical)) ?? (await linkedPage(canonical));
  if (!page) return new Response(null, { status: 204 });
  const headers = {
    "Content-Type": "text/plain; charset=utf-8",
    "Content-Location": canonical.slice(location.origin.length),
    "X-Build": site.build,
  };
  return new Response(page.body, { headers });
}
