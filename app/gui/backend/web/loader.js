// Unpacks the program and its data, which packaging/web/make_page.py has embedded in the page.

let program = null; // the Emscripten module

function decodeBase64(text) {
  if (Uint8Array.fromBase64) return Uint8Array.fromBase64(text);
  const characters = atob(text);
  const bytes = new Uint8Array(characters.length);
  for (let i = 0; i < bytes.length; ++i) bytes[i] = characters.charCodeAt(i);
  return bytes;
}

async function unpack(id) {
  const element = document.getElementById(id);
  element.remove();
  const stream = new Response(decodeBase64(element.textContent)).body.pipeThrough(new DecompressionStream("gzip"));
  return new Uint8Array(await new Response(stream).arrayBuffer());
}

function createFile(path, content) {
  program.FS.mkdirTree(path.slice(0, path.lastIndexOf("/")));
  program.FS.writeFile(path, content, { canOwn: typeof content !== "string" });
}

async function loadProgram(options = {}) {
  const started = unpack("wasm").then((wasmBinary) => createProgram({ ...options, wasmBinary }));
  let data;
  [program, data] = await Promise.all([started, unpack("data")]);
  let offset = 0;
  for (const [name, size] of JSON.parse(document.getElementById("files").textContent)) {
    createFile(`/lockstep/${name}`, data.subarray(offset, offset + size));
    offset += size;
  }
}
