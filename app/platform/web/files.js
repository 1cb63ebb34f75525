// Connects the in-memory file system to the browser. The program saves a file by renaming it into place: in the home
// folder that writes it to localStorage, and anywhere else it downloads it.

const HOME = "/browser";
const DOWNLOADS = "/Downloads";
const STORAGE_PREFIX = "lockstep:";
const UPLOAD_MIB_MAX = 256;
const KEPT_UPLOAD_BYTES_MAX = 2 * 2 ** 20;
const ERRNO = { EACCES: 2, ENOSPC: 51 }; // as WASI numbers them

const storedFiles = new Map(); // path -> the text that this tab last read from or wrote to localStorage
let reportedStorageError = null;
let requestedPersistence = false;

function reportStorageError(error) {
  const full = error.name === "QuotaExceededError";
  if (reportedStorageError !== error.name) showMessage(full ? MESSAGE("web.storage_full") : MESSAGE("web.storage_blocked"));
  reportedStorageError = error.name;
  return full ? ERRNO.ENOSPC : ERRNO.EACCES;
}

function loadStoredFiles() {
  let entries;
  try {
    entries = Object.entries(localStorage).filter(([key]) => key.startsWith(`${STORAGE_PREFIX}${HOME}/`));
  } catch (error) {
    reportStorageError(error);
    return;
  }
  const current = new Map(entries.map(([key, text]) => [key.slice(STORAGE_PREFIX.length), text]));
  for (const path of storedFiles.keys()) {
    if (!current.has(path)) program.FS.unlink(path);
  }
  for (const [path, text] of current) {
    if (storedFiles.get(path) !== text) createFile(path, text);
    storedFiles.set(path, text);
  }
}

/** A browser may clear storage that is not persistent. Firefox asks the user, so this waits until there is work. */
function requestPersistence(path) {
  const isWork = /\/(homework\/.+\/(?!assignment)|scenarios\/|plans\/|progress\.json)/.test(path);
  if (requestedPersistence || !isWork || navigator.userActivation?.hasBeenActive === false) return;
  requestedPersistence = true;
  navigator.storage?.persist?.().catch(() => {}); // The homework page warns in either case.
}

function storeFile(path, text) {
  try {
    localStorage.setItem(STORAGE_PREFIX + path, text);
  } catch (error) {
    throw new program.FS.ErrnoError(reportStorageError(error));
  }
  storedFiles.set(path, text);
  requestPersistence(path);
}

function removeStoredFile(path) {
  if (storedFiles.delete(path)) localStorage.removeItem(STORAGE_PREFIX + path);
}

function downloadFile(path) {
  const link = document.createElement("a");
  link.download = path.split("/").pop();
  link.href = URL.createObjectURL(new Blob([program.FS.readFile(path)], { type: "application/octet-stream" }));
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}

/**
 * Session storage lasts as long as the tab, so an opened file survives a reload. Earlier ones make room for it.
 * Returns false if it cannot be kept.
 */
function keepUpload(path, bytes) {
  try {
    forgetUpload(path);
    if (bytes.length > KEPT_UPLOAD_BYTES_MAX) return false;
    const earlier = keptUploads();
    if (earlier.reduce((sum, [, text]) => sum + text.length, bytes.length) > KEPT_UPLOAD_BYTES_MAX) {
      for (const [name] of earlier) forgetUpload(name);
    }
    sessionStorage.setItem(STORAGE_PREFIX + path, new TextDecoder("utf-8", { fatal: true }).decode(bytes));
    return true;
  } catch {
    return false;
  }
}

/** Says so if a reload will close the file that has just been opened. A message about storage matters more. */
function reportUpload(name, isKept) {
  const notKept = MESSAGE("web.file_not_kept");
  if (shownMessage?.[0].en === notKept.en) hideMessage();
  if (!isKept && !reportedStorageError) showMessage(notKept, name, KEPT_UPLOAD_BYTES_MAX / 2 ** 20);
}

function forgetUpload(path) {
  if (keptUploads().some(([kept]) => kept === path)) sessionStorage.removeItem(STORAGE_PREFIX + path);
}

function keptUploads() {
  try {
    return Object.entries(sessionStorage)
      .filter(([key]) => key.startsWith(`${STORAGE_PREFIX}${DOWNLOADS}/`))
      .map(([key, text]) => [key.slice(STORAGE_PREFIX.length), text]);
  } catch {
    return []; // loadStoredFiles() reports blocked storage.
  }
}

function chooseFile() {
  document.getElementById("chooser").click();
}

/** Copies a chosen or dropped file into the file system. Returns its path, or null after reporting why not. */
async function uploadFile(file) {
  if (file.size > UPLOAD_MIB_MAX * 2 ** 20) {
    showMessage(MESSAGE("web.file_too_large"), file.name, UPLOAD_MIB_MAX);
    return null;
  }
  const path = `${DOWNLOADS}/${file.name}`;
  try {
    const bytes = new Uint8Array(await file.arrayBuffer());
    createFile(path, bytes);
    reportUpload(file.name, keepUpload(path, bytes));
  } catch {
    showMessage(MESSAGE("web.file_unreadable"), file.name);
    return null;
  }
  return path;
}

function mountFiles() {
  const { FS } = program;
  const { rename, unlink } = FS;
  FS.rename = (from, to) => {
    const persistent = to.startsWith(`${HOME}/`);
    if (persistent) storeFile(to, FS.readFile(from, { encoding: "utf8" }));
    rename(from, to);
    if (from !== to) removeStoredFile(from);
    if (persistent) return;
    forgetUpload(from);
    if (to.endsWith(".json")) keepUpload(to, FS.readFile(to));
    downloadFile(to);
  };
  FS.unlink = (path) => {
    unlink(path);
    removeStoredFile(path);
    forgetUpload(path);
  };
  FS.mkdir(DOWNLOADS);
  FS.chdir(DOWNLOADS);
  for (const [path, text] of keptUploads()) createFile(path, text);
  loadStoredFiles();
  addEventListener("storage", loadStoredFiles);
}
