// Finds features in scripts, styles and templates. Each function calls use(line, name, MDN's entry).
import { parse } from "acorn";
import { ancestor } from "acorn-walk";
import * as css from "css-tree";
import { byName, mdn } from "./support.js";

const { builtins, classes, regular_expressions: patterns } = mdn.javascript;
const globals = { ...mdn.api.Window, ...mdn.api, ...builtins };
const instances = { document: "Document", navigator: "Navigator", window: "Window", crypto: "Crypto" };
const ofLanguage = byName(builtins, 2);
const members = byName(builtins, 3, byName(mdn.api, 2));
const elementMembers = { ...mdn.api.Element, ...mdn.api.HTMLElement };
const cssFunctions = byName(mdn.css.types, 3);

/** Properties that a browser may ignore. */
const COSMETIC = new Set(["cursor", "mask-image", "scrollbar-color", "scrollbar-width", "text-wrap", "zoom"]);

const isIterator = (node) => node.arguments?.length === 0 && /^(keys|values|entries)$/.test(node.callee.property?.name)
  || node.callee?.property?.name === "matchAll";

/** Types are unknown here, so a method is judged by its name. Syntax after ES2022 makes the parser throw. */
export function inScript(text, use, file) {
  const at = (node, name, feature) => use(node.loc.start.line, name, feature);
  const language = file.endsWith("browser-check.js") ? { ecmaVersion: 5 } : { ecmaVersion: 2022, sourceType: "module" };
  ancestor(parse(text, { ...language, locations: true, preserveParens: true }), {
    ParenthesizedExpression(node, parents) {
      if (parents.findLast(({ type }) => /Function|PropertyDefinition/.test(type))?.type === "PropertyDefinition") {
        throw new SyntaxError(`Safari 15 can fail on parentheses in a class field (line ${node.loc.start.line})`);
      }
    },
    // Names without capitals are mostly local variables.
    Identifier: (node) => /[A-Z]/.test(node.name) && at(node, node.name, globals[node.name]),
    StaticBlock: (node) => at(node, "static block", classes.static.initialization_blocks),
    Literal: (node) => /\(\?<[=!]/.test(node.raw) && at(node, "lookbehind", patterns.lookbehind_assertion),
    TemplateElement: (node) => /\(\?<[=!]/.test(node.value.raw) && at(node, "lookbehind", patterns.lookbehind_assertion),
    MemberExpression(node) {
      const { object, property: { name } } = node;
      const owner = isIterator(object) ? "Iterator" : instances[object.name] ?? object.name;
      if (!node.computed) {
        at(node, `${owner}.${name}`, globals[owner]?.[`${name}_static`] ?? globals[owner]?.[name]);
        at(node, `.${name}`, elementMembers[name] && members.get(name));
      }
    },
    CallExpression({ callee, arguments: [first] }) {
      const name = callee.computed ? undefined : callee.property?.name;
      // Single words such as "draw" are mostly our own methods, unless the language has them.
      const method = /[A-Z]/.test(name) || ofLanguage.has(name) ? members.get(name) : undefined;
      if (!globals[callee.object?.name]?.[`${name}_static`] && method?.__compat.status.standard_track && !method.__compat.status.experimental) {
        at(callee, `.${name}()`, method);
      }
      if (name === "addEventListener") {
        at(callee, `event ${first.value}`, members.get(`${first.value}_event`));
      }
    },
  });
}

/** Anything may be used inside @supports. */
export function inStyle(text, use) {
  const { properties, selectors, types, "at-rules": atRules } = mdn.css;
  css.walk(css.parse(text, { positions: true, parseCustomProperty: true }), function (node) {
    const at = (name, feature) => use(node.loc.start.line, name, feature);
    const property = this.declaration?.property;
    switch (node.type) {
      case "Atrule":
        at("nesting", this.rule && selectors.nesting);
        return node.name === "supports" ? css.walk.skip : at(`@${node.name}`, atRules[node.name]);
      case "Rule":
      case "Raw":
        return at("nesting", this.rule && (node.type === "Rule" || node.value.includes("{")) && selectors.nesting);
      case "Feature":
        return at(node.name, atRules.media[node.name]);
      case "FeatureRange":
        return at("media range", atRules.media.range_syntax);
      case "PseudoClassSelector":
      case "PseudoElementSelector":
        return at(`:${node.name}`, !node.name.startsWith("-") && selectors[node.name]);
      case "Declaration":
        if (this.block.children.some((other) => other.property === `-webkit-${node.property}`) || COSMETIC.has(node.property)) {
          return css.walk.skip;
        }
        return at(node.property, properties[node.property]);
      case "Identifier":
        return at(`${property}: ${node.name}`, properties[property]?.[node.name]);
      case "Function":
        return at(`${node.name}()`, cssFunctions.get(node.name));
      case "Dimension":
        return at(node.unit, types.length[node.unit.startsWith("cq") ? "container_query_length_units" : node.unit]);
    }
  });
}

export function inTemplate(text, use) {
  for (const { 1: tag, 2: attributes, index } of text.matchAll(/<([a-z]+)([^<>]*)>/g)) {
    const line = text.slice(0, index).split("\n").length;
    const element = mdn.html.elements[tag];
    const type = /\btype="([a-z-]+)"/.exec(attributes)?.[1];
    use(line, `<${tag}>`, element);
    use(line, `type=${type}`, element?.[`type_${type}`] ?? element?.type?.[type]);
    for (const [name] of attributes.replace(/"[^"]*"|\{[^}]*\}/g, " ").matchAll(/[a-z-]+/g)) {
      use(line, `[${name}]`, element?.[name] ?? mdn.html.global_attributes[name]);
    }
  }
}
