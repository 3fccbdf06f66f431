// Checks the types, the style and the format of the pages' scripts. With --write it also formats them.
// The older scripts in untyped.txt are left out. A script can leave that list, but no script is added to it.
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import openapiTypes, { astToString } from "openapi-typescript";
import ts from "typescript";
import { filesIn, PAGES, ROOT } from "./pages.js";

const HERE = join(ROOT, "libs/service-base/src/test/browsers");
const WALLET_TYPES = join(HERE, "node_modules/wallet-api.d.ts");

const OPTIONS = {
  allowJs: true,
  checkJs: true,
  strict: true,
  noEmit: true,
  target: ts.ScriptTarget.ES2022,
  module: ts.ModuleKind.ES2022,
  moduleResolution: ts.ModuleResolutionKind.Bundler,
  types: [],
  paths: { "wallet-api": [WALLET_TYPES] },
  // A service serves the shared scripts and its own from one folder.
  rootDirs: PAGES.map((folder) => join(folder, "META-INF/resources")),
};

/** @param {string[]} scripts */
function passesBiome(scripts) {
  const biome = join(HERE, "node_modules/@biomejs/biome/bin/biome");
  const write = process.argv.includes("--write") ? ["--write"] : [];
  const command = [biome, "check", "--error-on-warnings", `--config-path=${HERE}`, ...write, ...scripts];
  return spawnSync(process.execPath, command, { cwd: ROOT, stdio: "inherit" }).status === 0;
}

/**
 * The compiler also reads the older scripts that these import, but it is not asked for their faults.
 *
 * @param {string[]} scripts
 */
async function passesTypes(scripts) {
  const document = pathToFileURL(join(ROOT, "docs/openapi/wallet.json"));
  writeFileSync(WALLET_TYPES, astToString(await openapiTypes(document, { defaultNonNullable: false })));
  const program = ts.createProgram(scripts, OPTIONS);
  const faults = scripts.flatMap((script) => ts.getPreEmitDiagnostics(program, program.getSourceFile(script)));
  process.stderr.write(ts.formatDiagnostics(faults, ts.createCompilerHost(OPTIONS)));
  return faults.length === 0;
}

const untyped = readFileSync(join(HERE, "untyped.txt"), "utf8")
  .split(/\r?\n/)
  .map((file) => join(ROOT, file));
const scripts = filesIn(PAGES).filter((file) => /(?<!\.min)\.js$/.test(file) && !untyped.includes(file));
if (!passesBiome(scripts)) {
  console.error(`This command corrects the format: node ${process.argv[1]} --write`);
  process.exitCode = 1;
}
if (!(await passesTypes(scripts))) {
  process.exitCode = 1;
}
