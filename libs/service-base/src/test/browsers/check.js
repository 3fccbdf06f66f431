// Fails if a page uses a feature that a supported browser lacks. Arguments name other folders to check.
import { readFileSync } from "node:fs";
import { basename, extname } from "node:path";
import { inScript, inStyle, inTemplate } from "./features.js";
import { filesIn, PAGES } from "./pages.js";
import { lacking } from "./support.js";

const READERS = { ".js": inScript, ".css": inStyle, ".html": inTemplate };

/** Features that the pages work without, either everywhere or in one file. */
const HARMLESS = new Set([
  // Hints that a browser may ignore.
  "[autocapitalize]", "[autocorrect]", "[autofocus]", "[playsinline]", "word-break: auto-phrase", "explorer.css scripting",
  // The libraries test for these before they use them.
  "idiomorph.min.js .moveBefore", "idiomorph.min.js .moveBefore()",
  "noble.min.js Uint8Array.fromHex", "noble.min.js .fromHex()", "noble.min.js .toHex()",
  // These only share their name with a newer feature.
  "main.js Counter", "charts.js .resize()", "qr.min.js .resize()",
]);

const folders = process.argv.length > 2 ? process.argv.slice(2) : PAGES;
const faults = new Set();
for (const file of filesIn(folders)) {
  try {
    READERS[extname(file)]?.(readFileSync(file, "utf8"), (line, name, feature) => {
      const browsers = lacking(feature);
      if (browsers.length > 0 && !HARMLESS.has(name) && !HARMLESS.has(`${basename(file)} ${name}`)) {
        faults.add(`${file}:${line}: ${name} is missing in ${browsers.join(", ")}`);
      }
    }, file);
  } catch (error) {
    faults.add(`${file}: ${error.message}`);
  }
}
if (faults.size > 0) {
  console.error([...faults].join("\n"));
  console.error(`Use older features or @supports. If the page works without one, list it in ${process.argv[1]}.`);
  process.exitCode = 1;
}
