// Inflates and compiles the program in a worker, while this thread parses the rest of the page.

/** `parts` are promises of base64 text. */
async function compileBase64(parts) {
  const { readable, writable } = new DecompressionStream("gzip");
  const writer = writable.getWriter();
  const writeAll = async () => {
    for (const part of parts) await writer.write(decodeBase64(await part));
    await writer.close();
  };
  const code = new Response(readable, { headers: { "Content-Type": "application/wasm" } });
  return (await Promise.all([WebAssembly.compileStreaming(code), writeAll()]))[0];
}

/** The worker's main function. */
function compileMessages(count) {
  const receivers = [];
  const parts = Array.from({ length: count }, () => new Promise((receive) => receivers.push(receive)));
  onmessage = ({ data }) => receivers[data.index](data.text);
  compileBase64(parts).then(postMessage).catch(() => postMessage(null));
}

/** Rejects if the worker cannot run, for example under a host's own content security policy. */
function compileInWorker(parts) {
  const source = `${decodeBase64} ${compileBase64} (${compileMessages})(${parts.length});`;
  const url = URL.createObjectURL(new Blob([source], { type: "text/javascript" }));
  const worker = new Worker(url);
  return new Promise((resolve, reject) => {
    worker.onmessage = ({ data }) => (data ? resolve(data) : reject());
    worker.onerror = worker.onmessageerror = reject;
    parts.forEach(async (part, index) => worker.postMessage({ index, text: await part }));
  }).finally(() => {
    worker.terminate();
    URL.revokeObjectURL(url);
  });
}

/** Like startProgram() in loader.js. */
async function startInParallel(options) {
  const parts = embedded.parts.map(takeEmbeddedText);
  let module;
  try {
    module = await compileInWorker(parts);
  } catch {
    module = await compileBase64(parts);
  }
  return new Promise((resolve, reject) => {
    const instantiateWasm = (imports, receive) => WebAssembly.instantiate(module, imports).then(receive).catch(reject);
    createProgram({ ...options, instantiateWasm }).then(resolve, reject);
  });
}
