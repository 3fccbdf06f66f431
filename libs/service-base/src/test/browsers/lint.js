// Checks the style and the format of the scripts in its arguments, and the types of those that belong to the pages.
// With --write it also formats them. scripts/lint.sh calls it.
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import openapiTypes, { astToString } from "openapi-typescript";
import ts from "typescript";
import { PAGES, ROOT } from "./pages.js";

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
  return spawnSync(process.execPath, command, { cwd: HERE, stdio: "inherit" }).status === 0;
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

const scripts = process.argv
  .slice(2)
  .filter((argument) => argument !== "--write")
  .map((file) => resolve(file));
if (!passesBiome(scripts)) {
  process.exitCode = 1;
}
if (!(await passesTypes(scripts.filter((file) => PAGES.some((folder) => file.startsWith(folder)))))) {
  process.exitCode = 1;
}
