// Every lab's levels against all its right and wrong solutions. With finds.mjs, this is the step `labs` of `cargo xtask test --long`.

import assert from "node:assert/strict";
import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { netsplit } from "./command.mjs";
import { DIST, ROOT } from "./lab.mjs";
import { NAMES, SOLUTIONS, check, fileOf, firstVersion, graded, solutionsOf, text, written } from "./solutions.mjs";

for (const name of NAMES) {
  test(`${name}: the right solutions pass, and the first version fails the first test`, () => {
    check(name, [firstVersion(name), ...solutionsOf(name).filter((it) => !it.level)]);
  });

  for (const seed of [1, 2, 3, 4]) {
    test(`${name}: with the seed ${seed}, every wrong solution fails, and a right one passes`, () => {
      const all = solutionsOf(name);
      const right = all.filter((it) => !it.level);
      const solutions = [right[seed % right.length], ...all.filter((it) => it.level)];
      const grades = graded("--no-shrink", "--seed", String(seed), `lab/${name}`, ...solutions.map(({ path }) => path));
      const passing = solutions.filter((_, nth) => grades[nth].passed === grades[nth].levels).map(({ file }) => file);
      assert.deepEqual(passing, [solutions[0].file], grades[0].reason ?? undefined);
    });
  }

  test(`${name}: the solution passes as processes of Node.js`, () => {
    const node = written("node.mjs", text(SOLUTIONS, name, "solution.mjs"));
    copyFileSync(join(ROOT, "examples/programs/javascript/maelstrom.mjs"), join(node, "../maelstrom.mjs"));
    // Nodes write their files into the current folder.
    process.chdir(join(node, ".."));
    const workload = fileOf(name).match(/^workload = "(.*)"/m)[1];
    const flags = `-w ${workload} --node-count 3 --time-limit 6 --rate 20 --recovery 4 --nemesis partition --nemesis-interval 2`;
    const calm = ["echo", "broadcast"].includes(name) ? flags.replace(/ --nemesis .*/, "") : flags;
    assert.match(netsplit("test", "--bin", process.execPath, ...calm.split(" "), "--", node), /verdict: all holds/);
    process.chdir(DIST);
  });
}
