// Bundles www/editor with CodeMirror, and writes the licences of the packages that went into the bundle beside it.
//
//     node tools/xtask/site/editor.mjs FOLDER

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";
import { licences } from "./licences.mjs";

const [folder] = process.argv.slice(2);
const { metafile } = await build({
  entryPoints: ["www/editor/editor.js"],
  outdir: folder,
  bundle: true,
  minify: true,
  format: "esm",
  target: "es2022",
  metafile: true,
  banner: { js: "// Includes CodeMirror: see editor-licence.txt." },
});

writeFileSync(join(folder, "editor-licence.txt"), licences(Object.keys(metafile.inputs)));
