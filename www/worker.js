// A web worker that runs a second copy of the page's program, for work that would block the page. Its address says where
// the program and the scenarios are.

const address = new URL(import.meta.url);
/** @param {"js" | "wasm" | "scenarios"} name */
const at = (name) => new URL(address.searchParams.get(name) ?? "", address);
const scenarios = fetch(at("scenarios")).then((response) => (response.ok ? response.text() : ""));
const program = import(at("js").href).then(async (loaded) => {
  await loaded.default({ module_or_path: at("wasm") });
  loaded.shelve(await scenarios);
  return loaded;
});

self.onmessage = async (event) => {
  const { number, task } = event.data;
  /** @param {unknown} part */
  const say = (part) => self.postMessage({ number, part });
  try {
    (await program).work(task, say);
    self.postMessage({ number, done: true });
  } catch (error) {
    self.postMessage({ number, failed: error instanceof Error ? error.message : String(error) });
    throw error;
  }
};
