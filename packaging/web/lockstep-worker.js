// The service worker of a hosted lockstep.html. It opens the saved page without waiting for the network, and then asks
// the host for a newer one, which the next visit gets. It has no version of its own: replacing the page is enough.
"use strict";

const PAGE = registration.scope; // offline.js registers one worker for each address of the page.
const CACHE = `lockstep:${PAGE}`;
// When the page is its folder's index, these are in the scope too. The installed app starts at lockstep.html.
const ADDRESSES = [PAGE, new URL("index.html", PAGE).href, new URL("lockstep.html", PAGE).href];
const SIGNATURE = "lockstep-worker.js"; // occurs in every page that uses this worker
const GONE_STATUSES = [401, 403, 404, 410];

function withoutParameters(url) {
  return url.split(/[?#]/)[0];
}

async function savedPage() {
  return caches.match(PAGE, { cacheName: CACHE, ignoreVary: true }).catch(() => undefined);
}

/** Saves the response if it is a complete page. Returns false if the host no longer serves Lockstep at this address. */
async function save(response) {
  if (response.type === "opaqueredirect" || GONE_STATUSES.includes(response.status)) return false;
  if (response.status !== 200) return true;
  const text = await response.clone().text();
  if (!text.includes(SIGNATURE)) return false;
  // A file that is still being uploaded has no end tag. Some hosts append to a page.
  if (text.slice(-10_000).includes("</html>")) await (await caches.open(CACHE)).put(PAGE, response);
  return true;
}

/** The browser has just loaded the page, so its HTTP cache usually has it under the tab's address. */
async function install() {
  if (await savedPage()) return;
  const tabs = await clients.matchAll({ includeUncontrolled: true });
  const url = tabs.find((tab) => withoutParameters(tab.url) === PAGE)?.url ?? PAGE;
  await save(await fetch(url, { cache: "force-cache", redirect: "manual" }));
  if (!(await savedPage())) throw new Error("The page was not saved. The next visit tries again.");
}

/** After a redirect, a login page or a removal, deletes the saved page so that the next visit goes to the host. */
async function update(saved) {
  const headers = [["If-None-Match", "ETag"], ["If-Modified-Since", "Last-Modified"]]
    .filter(([, validator]) => saved?.headers.has(validator))
    .map(([condition, validator]) => [condition, saved.headers.get(validator)]);
  if (await save(await fetch(PAGE, { headers, cache: "no-cache", redirect: "manual" }))) return;
  await caches.delete(CACHE);
  // A tab that shows the saved page would register the worker again, so this waits for the next visit.
  if (!saved) await registration.unregister();
}

addEventListener("install", (event) => event.waitUntil(install().then(() => skipWaiting())));

addEventListener("fetch", (event) => {
  const { mode, method, url } = event.request;
  if (mode !== "navigate" || method !== "GET" || !ADDRESSES.includes(withoutParameters(url))) return;
  const saved = savedPage();
  const response = saved.then((page) => page ?? fetch(event.request));
  event.respondWith(response);
  event.waitUntil(response.then(() => saved).then(update).catch(() => {})); // It fails whenever the device is offline.
});
