// What `node:fs` does with directories, and says about files. The disk has no links, owners, rights or times.

const system = require("./system.js");
const { isUtf8 } = require("./encoding.js");
const { systemError } = require("./errors.js");
const { complete, refusal, refuseOptions, standsFor } = require("./lacking.js");
const { constants, opened, using } = require("./fs-files.js");
const { pathOf, ancestors, provideOwnIn, find, existing } = require("./fs-paths.js");

class Entry {
  #found;

  constructor(found) {
    this.#found = found;
  }
  isFile() {
    return this.#found.isFile;
  }
  isDirectory() {
    return this.#found.isDirectory;
  }
  isSymbolicLink() {
    return false;
  }
}

class Stats extends Entry {
  size;

  constructor(found, options) {
    super(found);
    this.size = options?.bigint ? BigInt(found.size) : found.size;
  }
}
class Dirent extends Entry {
  name = "";
  parentPath = "";
}
complete("fs.Stats", standsFor("fs.Stats", Stats.prototype));
complete("fs.Dirent", standsFor("fs.Dirent", Dirent.prototype));

/** @param {string} name */
function expectText(name, options) {
  if (!isUtf8(typeof options === "string" ? options : options?.encoding)) throw refusal(`option encoding of ${name}`);
}

/** @param {string} path */
function list(path) {
  if (!existing(path, "scandir").isDirectory) throw systemError("ENOTDIR", "scandir", path);
  return using(path, "r", system.list).sort();
}

const stat = (syscall) => (file, options) =>
  options?.throwIfNoEntry === false && !find(pathOf(file)) ? undefined : new Stats(existing(pathOf(file), syscall), options);

function rm(file, options) {
  const path = pathOf(file);
  if (options?.force && !find(path)) return;
  if (existing(path, "lstat").isFile) return system.unlink(path);
  if (!options?.recursive) throw Object.assign(systemError("EISDIR", "rm", path), { name: "SystemError", code: "ERR_FS_EISDIR" });
  for (const name of list(path)) rm(`${path}/${name}`, options);
  system.removeDirectory(path);
}

/** With `recursive`, it returns the first directory that it has made. */
function mkdir(file, options) {
  const path = pathOf(file);
  if (find(path)?.isFile || !options?.recursive) return system.makeDirectory(path);
  return ancestors(`${path}/`).filter((it) => !system.stat(it) && (system.makeDirectory(it), true))[0];
}

module.exports = {
  ...{ stat: stat("stat"), lstat: stat("lstat"), rm, mkdir },
  fstat: (fd, options) => new Stats(opened(fd, "fstat"), options),
  access(file, mode = 0) {
    if (existing(pathOf(file), "access").isFile && mode & constants.X_OK) throw refusal("X_OK of fs.access");
  },
  mkdtemp(prefix, options) {
    expectText("fs.mkdtemp", options);
    const path = prefix + system.fillRandom(new Uint8Array(3)).toHex();
    mkdir(path);
    return path;
  },
  rmdir(file, options) {
    refuseOptions("fs.rmdir", options, "recursive");
    system.removeDirectory(pathOf(file));
  },
  readdir(file, options) {
    expectText("fs.readdir", options);
    refuseOptions("fs.readdir", options, "recursive");
    const parentPath = pathOf(file);
    provideOwnIn(parentPath);
    const entry = (name) => Object.assign(new Dirent(find(`${parentPath}/${name}`)), { name, parentPath });
    return options?.withFileTypes ? list(parentPath).map(entry) : list(parentPath);
  },
  realpath(file, options) {
    expectText("fs.realpath", options);
    const path = require("./path.js").resolve(pathOf(file));
    existing(path, "lstat");
    return path;
  },
};
