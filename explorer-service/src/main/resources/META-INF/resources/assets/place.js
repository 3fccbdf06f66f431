// Addresses of the explorer, wherever a proxy serves it: this script lies one folder below the first page.
const home = new URL("..", import.meta.url);

export function addressOf(path) {
  return new URL(path, home).href;
}
