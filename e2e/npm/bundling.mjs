// Finds the scripts that package static would change when it strips or bundles them. See e2e/lint_bundling_test.go.
import ts from "typescript";

/**
 * @typedef {object} Script
 * @property {string} file
 * @property {string} source
 * @property {string} [stripped] as it is served, unless it is only served in a bundle
 * @property {string} bundle whose last module is this script
 * @typedef {{node: ts.Node, message: string}} Fault
 */

/** @param {string} text */
const parse = (text) => ts.createSourceFile("script.js", text, ts.ScriptTarget.Latest, true);

/** @param {ts.Node} node */
function childrenOf(node) {
  /** @type {ts.Node[]} */
  const children = [];
  node.forEachChild((child) => {
    children.push(child);
  });
  return children;
}

/**
 * Returns the syntax tree of a node as a text, without comments, the keyword export, and the paths and hashes of files.
 * @param {ts.Node} node
 * @returns {string}
 */
function treeOf(node) {
  if (ts.isJSDoc(node)) return "";
  if (ts.isStringLiteral(node) && /^\.\.?\//.test(node.text)) return fileOf(node.text);
  if (ts.isToken(node)) return node.getText();
  const parts = node
    .getChildren()
    .flatMap((child) => (child.kind === ts.SyntaxKind.SyntaxList ? child.getChildren() : child));
  return `${node.kind}(${parts
    .filter((part) => !isExportKeyword(part))
    .map(treeOf)
    .filter(Boolean)})`;
}

/** Returns "page.js" for "../base/page.js" and "./page.3fa9c2d1.js". @param {string} path */
const fileOf = (path) => path.replace(/.*\//, "").replace(/\.[0-9a-f]{8}\./, ".");

/** @param {ts.Node} node */
const isExportKeyword = (node) => node.kind === ts.SyntaxKind.ExportKeyword;

/**
 * Returns the names that a statement exports in a form that the bundler knows.
 * @param {ts.Statement} statement
 */
function exportsOf(statement) {
  if (ts.isExportDeclaration(statement)) {
    return (
      statement
        .getText()
        .match(/^export\{\w+ as (\w+)\};$/)
        ?.slice(1) ?? []
    );
  }
  if (ts.isVariableStatement(statement) && statement.declarationList.declarations.length > 1) return [];
  return (
    statement
      .getText()
      .match(/^export (?:const|class|function|async function) ([\w$]+)[ (]/)
      ?.slice(1) ?? []
  );
}

/** @param {ts.Node} node */
const beginsLine = (node) => node.getSourceFile().getLineAndCharacterOfPosition(node.getStart()).character === 0;

/**
 * @param {ts.ImportDeclaration} node
 * @param {Map<string, ts.SourceFile>} sources the scripts that may be imported, by their paths as URLs
 * @param {URL} importer
 * @returns {Generator<Fault>}
 */
function* importFaults(node, sources, importer) {
  const [, list = "", path] = node.getText().match(/^import (?:\{([^}]*)\} from )?"(\.[^"]+)";$/) ?? [];
  const items = list
    .split(",")
    .map((item) => item.trim())
    .filter(Boolean);
  if (!path || !beginsLine(node) || !items.every((item) => /^[\w$]+( as [\w$]+)?$/.test(item))) {
    yield { node, message: 'unknown form: begin a line with import "./x.js"; or import { a, b as c } from "./x.js";' };
    return;
  }
  const exported = sources.get(new URL(path, importer).href)?.statements.flatMap(exportsOf);
  for (const [name] of items.map((item) => item.split(" "))) {
    if (!exported?.includes(name)) yield { node, message: `missing name: ${path} does not export ${name}` };
  }
}

/**
 * @param {ts.Node} node
 * @returns {boolean}
 */
function awaitsOutsideFunctions(node) {
  if (ts.isAwaitExpression(node) || node.kind === ts.SyntaxKind.AwaitKeyword) return true;
  return !ts.isFunctionLike(node) && childrenOf(node).some(awaitsOutsideFunctions);
}

/**
 * Yields a fault for each statement that would not work in a bundle.
 * @param {ts.SourceFile} source
 * @param {Map<string, ts.SourceFile>} sources
 * @param {URL} url of the source
 * @returns {Generator<Fault>}
 */
function* formFaults(source, sources, url) {
  let isAfterCode = false;
  for (const node of source.statements) {
    if (ts.isImportDeclaration(node)) {
      if (isAfterCode) yield { node, message: "unknown form: put imports first, because a bundle does not hoist them" };
      yield* importFaults(node, sources, url);
      continue;
    }
    isAfterCode = true;
    const isKnownExport = exportsOf(node).length > 0 && (ts.isExportDeclaration(node) || beginsLine(node));
    if (/^export\b/.test(node.getText()) && !isKnownExport) {
      yield { node, message: "unknown form: begin a line with export and a function, a class or one constant" };
    }
    if (awaitsOutsideFunctions(node)) {
      yield { node, message: "unknown form: a bundled module can await only in a function" };
    }
  }
}

/**
 * Yields a fault for the first statement that a pass has changed.
 * @param {string} pass
 * @param {readonly ts.Node[]} before
 * @param {readonly ts.Node[]} after
 * @returns {Generator<Fault>}
 */
function* changes(pass, before, after) {
  const node = before.find((statement, i) => !after[i] || treeOf(statement) !== treeOf(after[i]));
  if (node) {
    yield { node, message: `changed by ${pass}: look for a literal that has several lines, or looks like a comment` };
  }
}

/**
 * Returns the statements of the first function in a node.
 * @param {ts.Node} node
 * @returns {readonly ts.Statement[] | undefined}
 */
const bodyIn = (node) => (ts.isBlock(node) ? node.statements : node.forEachChild(bodyIn));

/**
 * Compares a script with what the two passes have made of it.
 * @param {Script} script
 * @param {ts.SourceFile} source
 * @returns {Generator<Fault>}
 */
function* treeFaults({ stripped, bundle }, source) {
  if (stripped) yield* changes("stripping", childrenOf(source), childrenOf(parse(stripped)));

  // In a bundle, a module has a constant for each import of names, then its own code, and then a return statement.
  const modules = parse(bundle).statements;
  const imports = source.statements.filter((node) => ts.isImportDeclaration(node) && node.importClause);
  const body = bodyIn(modules[modules.length - 1])?.slice(imports.length) ?? [];
  const code = source.statements.filter((node) => !ts.isImportDeclaration(node) && !ts.isExportDeclaration(node));
  yield* changes("bundling", code, body);
  if (body.findIndex(ts.isReturnStatement) !== code.length) {
    yield {
      node: source.endOfFileToken,
      message: "changed by bundling: the module does not end here. Does a line break follow?",
    };
  }
}

/** @type {Script[]} */
const scripts = JSON.parse(ts.sys.readFile("scripts.json") ?? "");
const parsed = scripts.map((script) => ({
  script,
  url: new URL(script.file, "file:///"),
  source: parse(script.source),
}));
const sources = new Map(parsed.map(({ url, source }) => [url.href, source]));
for (const { script, url, source } of parsed) {
  const refused = [...formFaults(source, sources, url)];
  for (const { node, message } of refused.length > 0 ? refused : treeFaults(script, source)) {
    console.log(`${script.file}:${source.getLineAndCharacterOfPosition(node.getStart()).line + 1}: ${message}`);
  }
}
