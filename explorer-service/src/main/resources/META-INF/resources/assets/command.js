// Administrative calls of the pages.
import { addressOf } from "./place.js";

/** Returns the response's JSON, or throws the detail of its problem. */
export async function command(method, path, body) {
  const key = document.getElementById("admin-key").value;
  const answer = await fetch(addressOf(`api/${path}`), {
    method,
    cache: "no-store",
    headers: { "Content-Type": "application/json", ...(key && { "X-Rensa-Admin-Key": key }) },
    body: body && JSON.stringify(body),
  });
  const said = await answer.json();
  if (!answer.ok) {
    throw new Error(said.detail ?? said.title);
  }
  return said;
}
