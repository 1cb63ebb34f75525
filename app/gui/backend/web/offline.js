// Makes a hosted copy work offline and installable, if the files of packaging/web/make_hosted_files.py are beside it.

async function enableOfflineUse() {
  try {
    // The scope is this page alone, so the host's other pages and service workers are not affected.
    await navigator.serviceWorker.register("lockstep-worker.js", { scope: location.pathname });
  } catch {
    return; // The page is hosted alone or without HTTPS, or the browser blocks service workers.
  }
  for (const [rel, href] of [["manifest", "lockstep.webmanifest"], ["apple-touch-icon", "lockstep-icon-180.png"]]) {
    document.head.append(Object.assign(document.createElement("link"), { rel, href, crossOrigin: "use-credentials" }));
  }
}

if (["http:", "https:"].includes(location.protocol)) {
  new PerformanceObserver((marks, observer) => {
    if (marks.getEntriesByName("first frame").length === 0) return;
    observer.disconnect();
    (window.requestIdleCallback ?? setTimeout)(enableOfflineUse);
  }).observe({ type: "mark", buffered: true });
}
