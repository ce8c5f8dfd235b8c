// Puts together a module whose bytes were dealt into streams, for gzip's sake; the format stands in
// `xtask/src/streams.rs`. JavaScript, because the build's scripts run it as it is.

/**
 * The module of such a file. A module as it is compiled begins with 0, and stays as it is.
 * @param {ArrayBuffer} buffer
 * @returns {Uint8Array<ArrayBuffer>}
 */
export function merged(buffer) {
  const file = new Uint8Array(buffer);
  const streams = file[0];
  if (!streams) return file;
  const [dealt = 0, ...places] = new Uint32Array(buffer, 4, streams + 2);
  const table = file.subarray(4 * (streams + 3));
  // As long as the module, and right from the end of the streams on.
  const module = file.slice(places[0]);
  for (let place = 0, stream = 0; place < dealt; place += 1) {
    const from = places[stream] ?? 0;
    places[stream] = from + 1;
    const byte = file[from] ?? 0;
    module[place] = byte;
    stream = table[256 * stream + byte] ?? 0;
  }
  return module;
}
