// What the oldest supported browsers lack, according to MDN. docs/start/platforms.md and browser-check.js name the same
// versions.
import { createRequire } from "node:module";

export const mdn = createRequire(import.meta.url)("@mdn/browser-compat-data");

const OLDEST = { safari: 15.4, safari_ios: 15.4, chrome: 108, firefox: 121 };

const covers = (range, version) =>
  !range.flags && !range.prefix && !range.alternative_name
  && parseFloat(String(range.version_added).replace("≤", "")) <= version
  && !(parseFloat(range.version_removed) <= version);

/** The browsers that lack a feature of MDN's data. An unknown feature counts as supported. */
export function lacking(feature) {
  const support = feature?.__compat?.support;
  return Object.entries(OLDEST)
    .filter(([browser, version]) => support && ![support[browser]].flat().some((range) => covers(range, version)))
    .map((browser) => browser.join(" "));
}

/** Indexes features by name, down to a depth. Where several have one name, the best supported one counts. */
export function byName(group, depth, index = new Map()) {
  for (const [name, feature] of Object.entries(group).filter(([key]) => key !== "__compat")) {
    if (feature.__compat && (!index.has(name) || lacking(feature).length < lacking(index.get(name)).length)) {
      index.set(name, feature);
    }
    if (depth > 1) {
      byName(feature, depth - 1, index);
    }
  }
  return index;
}
