// Mutates the solutions of labs, and prints the mutants that still pass: `node tests/bench/lab-mutants.mjs LAB... [-- FLAGS OF GRADE]`.
// Each survivor needs a reason in tests/labs/LAB/survivors.md. `NETSPLIT` names another command, and `NETSPLIT_SITE` another page.
// With `--write FOLDER`, it only writes the mutants there.

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { Linter } from "eslint";
import { netsplit } from "../e2e/command.mjs";
import { DIST, ROOT } from "../e2e/lab.mjs";

const OTHER_COMPARISON = { "<": "<=", "<=": "<", ">": ">=", ">=": ">" };

const oneLine = (code) => code.replace(/\s+/g, " ").replace(/^(.{100}).+/, "$1…");

/** Each mutant has one change. Declarations stay, because a mutant without one only throws. */
function mutantsOf(source) {
  const mutants = [];
  const text = (node) => source.slice(...node.range);
  function replace(node, ...replacements) {
    for (const code of replacements) {
      const change = code === ";" ? `drop \`${oneLine(text(node))}\`` : `\`${oneLine(text(node))}\` → \`${oneLine(code)}\``;
      mutants.push({ line: node.loc.start.line, change, code: source.slice(0, node.range[0]) + code + source.slice(node.range[1]) });
    }
  }
  const visitors = {
    "ExpressionStatement, ReturnStatement, ThrowStatement, BreakStatement, ContinueStatement"(node) {
      // That would be the same as a condition that is false.
      if (node.parent.type !== "IfStatement" || node.parent.alternate) replace(node, ";");
    },
    "IfStatement, ConditionalExpression": ({ test }) => replace(test, "true", "false"),
    "WhileStatement, DoWhileStatement": ({ test }) => replace(test, "false"),
    LogicalExpression: (node) => replace(node, `(${text(node.left)})`, `(${text(node.right)})`),
    BinaryExpression(node) {
      const other = OTHER_COMPARISON[node.operator];
      if (other) replace(node, `(${text(node.left)}) ${other} (${text(node.right)})`);
    },
    "CallExpression[callee.object.name='Math'][callee.property.name=/^(min|max)$/][arguments.length=2]"(node) {
      replace(node, ...node.arguments.filter(({ type }) => type !== "SpreadElement").map((it) => `(${text(it)})`));
    },
  };
  const [error] = new Linter().verify(source, { plugins: { lab: { rules: { mutate: { create: () => visitors } } } }, rules: { "lab/mutate": "error" } });
  if (error) throw new Error(`line ${error.line}: ${error.message}`);
  return mutants.sort((a, b) => a.line - b.line);
}

/** Writes a lab's mutants, each with its change in the last line, so that the other lines keep their numbers. */
function write(lab, folder) {
  mkdirSync(folder, { recursive: true });
  return mutantsOf(readFileSync(join(ROOT, "tests/labs", lab, "solution.mjs"), "utf8")).map(({ line, change, code }, nth) => {
    const [path, title] = [join(folder, `${lab}-${String(nth + 1).padStart(3, "0")}.mjs`), `line ${line}: ${change}`];
    writeFileSync(path, `${code}// ${title}\n`);
    return { path, title };
  });
}

function printSurvivors(lab, flags) {
  const folder = mkdtempSync(join(tmpdir(), "netsplit-mutants-"));
  try {
    const mutants = write(lab, folder);
    const lines = netsplit("grade", "--json", ...flags, `lab/${lab}`, ...mutants.map(({ path }) => path)).trim().split("\n");
    const grades = lines.map((line) => JSON.parse(line));
    const survivors = mutants.filter((_, nth) => grades[nth].passed === grades[nth].levels);
    console.log(`${lab}: ${survivors.length} of ${mutants.length} mutants survive`);
    for (const { title } of survivors) console.log(`  ${title}`);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const args = process.argv.slice(2);
const flags = args.includes("--") ? args.splice(args.indexOf("--")).slice(1) : [];
const { values, positionals } = parseArgs({ args, options: { write: { type: "string" } }, allowPositionals: true });
process.env.NETSPLIT_SITE = DIST;
for (const lab of positionals) {
  if (values.write) console.log(`${lab}: ${write(lab, values.write).length} mutants in ${values.write}`);
  else printSurvivors(lab, flags);
}
