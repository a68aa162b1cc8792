// Takes the place of main.js, and prints the node's main file with probes for trace.js: one before each statement, and a getter
// for each top-level variable. Every line keeps its number.

const system = require("./system.js");

/** A larger file is a bundle, and parsing it would take many seconds. */
const LONGEST = 40_000;
const MUTATORS = ["add", "clear", "copyWithin", "delete", "fill", "pop", "push", "reverse", "set", "shift", "sort", "splice", "unshift"];
const EXITS = ["ReturnStatement", "BreakStatement", "ContinueStatement"];
/** They do nothing where they stand. */
const HOISTED = ["FunctionDeclaration", "ImportDeclaration", "EmptyStatement"];
const BODIES = ["body", "consequent", "alternate"];
const BRANCHING = /^(If|For|ForIn|ForOf|While|DoWhile)Statement$/;

/**
 * @typedef {object} Probe
 * @property {number} line
 * @property {string[]} writes The names that its statement assigns to, or whose objects it changes.
 * @property {string} [field] If it changes an object through another name than a top-level one: the field, or "" for any.
 * @property {string} [guard] If it leaves a function or a loop: the condition of the `if` around it.
 */

/** @typedef {{ source: string, probes: Probe[] }} Instrumented */

/** Nothing if it does not parse. QuickJS then says why. @param {string} source @returns {any} */
function parsed(source) {
  for (const sourceType of ["module", "commonjs"]) {
    try {
      return require("acorn").parse(source, { ecmaVersion: "latest", sourceType: /** @type {any} */ (sourceType) });
    } catch {
      continue;
    }
  }
  return undefined;
}

/** The names that a pattern binds, or that a chain of properties begins with. @returns {string[]} */
function roots(node) {
  if (!node) return [];
  if (node.type === "Identifier") return [node.name];
  if (node.type === "ArrayPattern") return node.elements.flatMap(roots);
  if (node.type === "ObjectPattern") return node.properties.flatMap(roots);
  // `peers.get(id).next = 1` changes `peers`.
  if (node.type === "CallExpression") return node.callee.type === "MemberExpression" ? roots(node.callee) : [];
  return roots(node.type === "Property" ? node.value : (node.object ?? node.left ?? node.argument ?? node.expression));
}

/** The name, pattern or property that an expression changes by itself, if any. */
function target(node) {
  if (node.type === "AssignmentExpression") return node.left;
  if (node.type === "UpdateExpression" || node.operator === "delete") return node.argument;
  return node.type === "CallExpression" && MUTATORS.includes(node.callee.property?.name) ? node.callee : undefined;
}

const isImport = (node) => node && (node.type === "ImportExpression" || node.name === "require" || isImport(node.callee ?? node.object ?? node.argument));

function topLevelNames(program) {
  const statements = program.body.map((it) => it.declaration ?? it);
  const declarations = statements.flatMap((it) => (it.type === "VariableDeclaration" ? it.declarations : []));
  return declarations.flatMap((it) => (isImport(it.init) ? [] : roots(it.id)));
}

/**
 * When it runs, the new source gives `$netsplit.watch` the getters, and numbers the probes in `$netsplit.ran` in the order in
 * which they last ran. Index 0 is the count.
 * @param {string} source @returns {Instrumented | null}
 */
function instrumented(source) {
  const program = source.length <= LONGEST && parsed(source);
  const first = program && program.body.find((it) => !it.directive);
  if (!first) return null;
  const names = topLevelNames(program);
  const getters = names.map((name) => `["${name}",()=>${name}]`);
  /** @type {[position: number, text: string][]} */
  const insertions = [[first.start, `$netsplit.watch([${getters}]);`]];
  /** Their lines are still positions. @type {Probe[]} */
  const probes = [{ line: 0, writes: [] }];

  /** @param {string} before @param {string} between @param {string} after @param {string} [guard] */
  function probe(node, before, between, after, guard) {
    const own = { line: node.start, writes: [], guard: EXITS.includes(node.type) ? guard : undefined };
    insertions.push([node.start, `${before}$netsplit.ran[${probes.push(own) - 1}]=++$netsplit.ran[0]${between}`]);
    visit(node, own);
    insertions.push([node.end, after]);
  }

  /** @param {Probe} statement The one that the node is part of. @param {string} [guard] */
  function visit(node, statement, guard) {
    const changed = target(node);
    statement.writes.push(...roots(changed));
    if (changed?.type === "MemberExpression" && !names.includes(roots(changed)[0])) {
      statement.field = changed.computed || changed === node.callee ? "" : changed.property.name;
    }
    for (const key in node) {
      const child = node[key];
      if (typeof child !== "object" || !child) continue;
      const inner = node.type === "IfStatement" && key === "consequent" ? source.slice(node.test.start, node.test.end) : undefined;
      if (Array.isArray(child)) {
        const areStatements = BODIES.includes(key) && node.type !== "ClassBody";
        for (const item of child) {
          if (areStatements && !item.directive && !HOISTED.includes(item.type)) probe(item, "", ";", "", guard);
          else if (item) visit(item, statement);
        }
      } else if (BODIES.includes(key) && child.type !== "BlockStatement" && BRANCHING.test(node.type)) {
        probe(child, "{", ";", "}", inner);
      } else if (key === "body" && node.expression) {
        probe(child, "(", ",", ")");
      } else if (child.type) {
        visit(child, statement, inner);
      }
    }
  }
  visit(program, probes[0]);

  const lineEnds = [...source.matchAll(/\n|$/g)].map((it) => it.index);
  let line = 0;
  for (const it of probes.toSorted((one, other) => one.line - other.line)) {
    while (lineEnds[line] < it.line) line++;
    it.line = line + 1;
  }
  insertions.sort(([one], [other]) => one - other);
  const pieces = insertions.map(([position, text], nth) => text + source.slice(position, insertions[nth + 1]?.[0]));
  return { source: source.slice(0, first.start) + pieces.join(""), probes };
}

/** @param {{ main: string, files: Record<string, string> }} program */
module.exports = ({ main, files }) => system.write(1, `${JSON.stringify(instrumented(files[main]))}\n`);
