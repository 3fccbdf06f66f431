// Where the files of the pages are.
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

export const ROOT = fileURLToPath(new URL("../../../../..", import.meta.url));

export const PAGES = [
  "libs/service-base/src/pages",
  "wallet-service/src/main/resources",
  "explorer-service/src/main/resources",
].map((folder) => join(ROOT, folder));

/** @param {string[]} folders */
export function filesIn(folders) {
  return folders.flatMap((folder) => readdirSync(folder, { recursive: true }).map((name) => join(folder, name)));
}
