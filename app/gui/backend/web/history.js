// Keeps the address bar and the browser's history in step with the application (address.h, link.h).

const SCENARIO_LINK_MAX = 60_000; // characters
const ASSIGNMENT_WAIT_MS = 60_000;
const address = {
  place: null, // of the current history entry; null: the next address replaces the entry
  link: null,
  pending: null, // the place in the previous frame
  fetching: null, // the fragment whose assignment is being downloaded
};

function urlOf(fragment) {
  return location.href.split("#")[0] + (fragment && `#${fragment}`);
}

function encodeField(value) {
  return encodeURIComponent(value).replaceAll("%2F", "/");
}

/** Base64url, which survives chat programs and mail. Empty if the link would be too long. */
function encodeScenario(json) {
  const bytes = new TextEncoder().encode(json);
  if (bytes.length > SCENARIO_LINK_MAX * 0.75) return "";
  return btoa(String.fromCharCode(...bytes)).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/** Null if the text is not base64url. */
function decodeScenario(text) {
  try {
    return decodeBase64(text.replaceAll("-", "+").replaceAll("_", "/"));
  } catch {
    return null;
  }
}

function scenarioLink(json) {
  const encoded = encodeScenario(json);
  return encoded && urlOf(`sandbox=${encoded}`);
}

/** A new place gets a history entry. Steps within it, and changes of language, replace the entry. */
function mirrorAddress({ place, link = address.link ?? "" }) {
  if (address.fetching || place === undefined || (place === address.place && link === address.link)) return;
  // A page settles on its item only when it is drawn, one frame after the command that opens it.
  if (place !== address.place && place !== address.pending) {
    address.pending = place;
    return requestFrame();
  }
  const method = address.place === null || address.place === place ? "replaceState" : "pushState";
  Object.assign(address, { place, link, pending: null });
  try {
    history[method]({ visited: true, place }, "", urlOf(link));
  } catch {
    // Sandboxed frames may not change their address, and browsers limit how often a page may.
  }
  offerTextVersion(link);
}

/** Asks the host first, since the teacher may have corrected the file. Without a network, the last copy is used. */
async function downloadOrKept(url) {
  const kept = await globalThis.caches?.open("lockstep-assignments").catch(() => null);
  try {
    const response = await fetch(url, { cache: "no-cache", signal: AbortSignal.timeout(ASSIGNMENT_WAIT_MS) });
    const content = await response.blob();
    if (response.ok) await kept?.put(url, new Response(content)).catch(() => {});
    return { response, content };
  } catch (error) {
    const response = await kept?.match(url);
    if (!response) throw error;
    return { response, content: await response.blob() };
  }
}

/** Copies an assignment from the page's own site into the file system. Returns its path, or throws the reason. */
async function fetchAssignment(name) {
  const parts = name.split("/");
  if (!location.protocol.startsWith("http") || parts.includes("")) {
    throw translate(MESSAGE("web.link.homework_elsewhere"), name);
  }
  const url = parts.map(encodeURIComponent).join("/"); // Always a relative path.
  const { response, content } = await downloadOrKept(url).catch(() => {
    throw translate(MESSAGE("web.link.homework_offline"), name);
  });
  if (!response.ok) throw translate(MESSAGE("web.link.homework_missing"), name, response.status);
  if (content.size > UPLOAD_MIB_MAX * 2 ** 20) throw translate(MESSAGE("web.file_too_large"), name, UPLOAD_MIB_MAX);
  const path = "/Links/homework/assignment.json";
  createFile(path, new Uint8Array(await content.arrayBuffer()));
  return path;
}

function reportLink(problem) {
  const invalid = MESSAGE("web.link.invalid");
  if (problem) showMessage(invalid, problem);
  else if (shownMessage?.[0].en === invalid.en) hideMessage();
  address.place = address.pending = address.fetching = null;
}

function followLink(revisit) {
  const fragment = location.hash.slice(1);
  const name = new URLSearchParams(fragment).get("homework");
  if (!name?.endsWith(".json")) return reportLink(app.follow(fragment, revisit));
  reportLink(app.follow(fragment.replace(/(^|&)homework=[^&]*/, "$1page=homework"), revisit));
  address.fetching = fragment;
  const finish = (open) => {
    if (address.fetching !== fragment) return; // The user has followed another link meanwhile.
    reportLink(open());
    requestFrame();
  };
  fetchAssignment(name)
    .then((path) => finish(() => app.followHomework(fragment, path)), (reason) => finish(() => String(reason)))
    .catch(stopWithError);
}

function listenToHistory() {
  // This also fires when the user edits the fragment, but then the entry has no state yet.
  listen(window, "popstate", ({ state }) => followLink(Boolean(state?.visited)));
}
