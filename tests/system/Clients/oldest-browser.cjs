// Prints a line for everything in scripts and styles that the oldest supported browser lacks, by MDN's data.
//   NODE_PATH=artifacts/clients/TypeScript/node_modules node tests/system/Clients/oldest-browser.cjs FILE…
// It asks TypeScript for types, because a name alone does not say that `form.requestSubmit` belongs to a form.

const { readFileSync } = require('node:fs');
const { basename } = require('node:path');
const data = require('@mdn/browser-compat-data');
const css = require('css-tree');
const ts = require('typescript');

const oldest = '15.4';

/** What that browser may ignore, and what happens there. */
const dispensable = {
  'css.at-rules.container': 'a media query does the same for zoom',
  'css.at-rules.media.forced-colors': 'only Windows forces colours',
  'css.at-rules.page': 'the printer chooses the margins',
  'css.properties.box-decoration-break': 'the prefixed property applies',
  'css.properties.container-type': 'as for @container',
  'css.properties.cursor': 'a phone has no pointer',
  'css.properties.field-sizing': 'the field scrolls',
  'css.properties.flex.min-content': 'a logo moves above its name sooner',
  'css.properties.hyphens': 'the prefixed property applies',
  'css.properties.overflow-x.clip': 'it only clips a border image, which causes no scrolling',
  'css.properties.resize': 'a phone has no handle for it',
  'css.properties.size': 'the printer chooses the paper',
  'css.properties.text-size-adjust': 'the prefixed property applies',
  'css.properties.text-wrap': 'headings break less evenly',
  'css.properties.user-select': 'the prefixed property applies',
  'css.properties.white-space-collapse': 'only the editor of Firefox needs it',
  'css.selectors.-moz-meter-bar': 'only Firefox needs it',
};

/** @param {string[]} path The place of a feature in MDN's data. Unknown features pass. */
function isMissing(path) {
  const support = path.reduce((parent, name) => parent?.[name], data)?.__compat?.support.safari_ios;
  if (!support) return false;
  const isReached = (version) => version && parseFloat(version.replace('≤', '')) <= parseFloat(oldest);
  const plain = [support].flat().filter((it) => !it.prefix && !it.alternative_name && !it.flags);
  return !plain.some((it) => isReached(it.version_added) && !isReached(it.version_removed));
}

/**
 * @param {string} file
 * @param {number} line
 * @param {string[][]} features
 */
function check(file, line, features) {
  const missing = features.find(isMissing)?.join('.');
  if (!missing || Object.keys(dispensable).some((it) => `${missing}.`.startsWith(`${it}.`))) return;
  console.log(`${basename(file)}:${line}: Safari ${oldest} lacks ${missing}`);
  process.exitCode = 1;
}

/**
 * @param {import('css-tree').CssNode} node
 * @param {import('css-tree').WalkContext} around
 */
function featuresOfStyle(node, { declaration, rule }) {
  switch (node.type) {
    case 'Declaration':
      if (node.property === 'text-decoration' && node.value.children.size > 1) {
        return [['properties', node.property, 'includes_thickness']];
      }
      return [['properties', node.property]];
    case 'Identifier':
      return [['properties', declaration?.property, node.name]];
    case 'Function':
      return [[], ['color'], ['gradient'], ['image']].map((group) => ['types', ...group, node.name]);
    case 'Dimension':
      return [['types', 'length', node.unit.startsWith('cq') ? 'container_query_length_units' : node.unit]];
    case 'PseudoClassSelector':
    case 'PseudoElementSelector':
      return [['selectors', node.name]];
    case 'Atrule':
      return [rule ? ['selectors', 'nesting'] : ['at-rules', node.name]];
    case 'NestingSelector':
      return [['selectors', 'nesting']];
    case 'Feature':
      return [['at-rules', 'media', node.name]];
    case 'FeatureRange':
      return [['at-rules', 'media', 'range_syntax']];
    default:
      return [];
  }
}

/** @param {string} file */
function checkStyles(file) {
  const onParseError = ({ line, message }) => {
    console.log(`${basename(file)}:${line}: ${message}`);
    process.exitCode = 1;
  };
  css.walk(css.parse(readFileSync(file, 'utf8'), { positions: true, onParseError }), function visit(node) {
    check(file, node.loc?.start.line, featuresOfStyle(node, this).map((path) => ['css', ...path]));
  });
}

/**
 * The names of a type and of all that it inherits from.
 * @param {ts.Type | undefined} type
 * @returns {string[]}
 */
function namesOf(type) {
  if (!type) return [];
  const parts = type.types ?? type.aliasTypeArguments ?? type.getBaseTypes() ?? [];
  const name = type.symbol?.name.replace(/^Readonly|Constructor$/, '');
  return [name, ...parts.flatMap(namesOf)];
}

/**
 * @param {ts.Node} node
 * @param {ts.TypeChecker} checker
 */
function featuresOfScript(node, checker) {
  const member = (type, name) =>
    namesOf(type && checker.getApparentType(type))
      .flatMap((owner) => [['api', owner, name], ['javascript', 'builtins', owner, name]]);

  if (ts.isPropertyAccessExpression(node)) {
    const isGuarded = ts.isCallExpression(node.parent) && node.parent.questionDotToken;
    if (isGuarded) return [];
    const asStatic = ['api', node.expression.getText(), `${node.name.text}_static`];
    return [asStatic, ...member(checker.getTypeAtLocation(node.expression), node.name.text)];
  }
  if (ts.isBindingElement(node)) {
    return member(checker.getTypeAtLocation(node.parent), (node.propertyName ?? node.name).getText());
  }
  if (ts.isPropertyAssignment(node) || ts.isShorthandPropertyAssignment(node)) {
    return member(checker.getContextualType(node.parent), node.name.getText());
  }
  if (ts.isRegularExpressionLiteral(node) && /\(\?<[=!]/.test(node.text)) {
    return [['javascript', 'regular_expressions', 'lookbehind_assertion']];
  }
  if (ts.isClassStaticBlockDeclaration(node)) return [['javascript', 'classes', 'static', 'initialization_blocks']];
  if (!ts.isIdentifier(node) || node.parent.name === node) return [];
  const isGlobal = checker.getSymbolAtLocation(node)?.valueDeclaration?.getSourceFile().isDeclarationFile;
  return isGlobal ? [['api', node.text], ['api', 'Window', node.text], ['javascript', 'builtins', node.text]] : [];
}

/** @param {string[]} files */
function checkScripts(files) {
  const program = ts.createProgram(files, { allowJs: true, target: ts.ScriptTarget.ESNext, types: [] });
  const checker = program.getTypeChecker();
  for (const file of files) {
    const source = program.getSourceFile(file);
    source.forEachChild(function visit(node) {
      check(file, source.getLineAndCharacterOfPosition(node.getStart()).line + 1, featuresOfScript(node, checker));
      node.forEachChild(visit);
    });
  }
}

const files = process.argv.slice(2);
files.filter((it) => it.endsWith('.css')).forEach(checkStyles);
checkScripts(files.filter((it) => it.endsWith('.js')));
