// Unpacks the program and its data, which packaging/web/make_page.py has embedded in the page.

let program = null; // the Emscripten module
const embedded = JSON.parse(document.getElementById("files").textContent);

function decodeBase64(text) {
  if (Uint8Array.fromBase64) return Uint8Array.fromBase64(text);
  const characters = atob(text);
  const bytes = new Uint8Array(characters.length);
  for (let i = 0; i < bytes.length; ++i) bytes[i] = characters.charCodeAt(i);
  return bytes;
}

/** Waits until the parser has got past the element. */
async function takeEmbeddedText(id) {
  while (!document.getElementById(id)?.nextSibling) {
    await new Promise((resume) => addEventListener("embedded", resume, { once: true }));
  }
  const element = document.getElementById(id);
  element.remove();
  return element.textContent;
}

async function takeEmbedded(id) {
  return decodeBase64(await takeEmbeddedText(id));
}

async function unpack(id) {
  const packed = await takeEmbedded(id);
  const { readable, writable } = new DecompressionStream("gzip");
  const writer = writable.getWriter();
  const read = new Response(readable).arrayBuffer();
  const [unpacked] = await Promise.all([read, writer.write(packed), writer.close()]);
  return new Uint8Array(unpacked);
}

function createFiles(list, bytes) {
  const folders = new Set(list.map(([name]) => name.slice(0, name.lastIndexOf("/"))));
  for (const folder of folders) program.FS.mkdirTree(`/lockstep/${folder}`);
  let offset = 0;
  for (const [name, size] of list) {
    program.FS.writeFile(`/lockstep/${name}`, bytes.subarray(offset, offset + size), { canOwn: true });
    offset += size;
  }
}

function createFile(path, content) {
  program.FS.mkdirTree(path.slice(0, path.lastIndexOf("/")));
  program.FS.writeFile(path, content, { canOwn: typeof content !== "string" });
}

async function startProgram(options) {
  return createProgram({ ...options, wasmBinary: await unpack("wasm") });
}

async function loadProgram(options = {}, start = startProgram) {
  let data, fonts;
  [program, data, fonts] = await Promise.all([start(options), unpack("data"), takeEmbedded("fonts")]);
  createFiles(embedded.data, data);
  createFiles(embedded.fonts, fonts);
}
