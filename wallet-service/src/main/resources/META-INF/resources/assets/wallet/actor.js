// Actors as the API names them. A person who has signed in is `token:SUBJECT (NAME)`, and the name can change.
const PERSON = /^(token:.*?) \((.*?)\)?$/s;

/**
 * The part of an actor that identifies it.
 *
 * @param {string} actor
 * @returns {string}
 */
export function identityOf(actor) {
  return PERSON.exec(actor)?.[1] ?? actor;
}

/**
 * The name of a person or of an API key, or else the whole actor.
 *
 * @param {string} actor
 * @returns {string}
 */
export function nameOfActor(actor) {
  return PERSON.exec(actor)?.[2] ?? actor.replace(/^key:/, "");
}
