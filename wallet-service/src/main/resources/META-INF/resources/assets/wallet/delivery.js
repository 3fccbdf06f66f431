// Sends a request that moves value exactly once. Until an answer comes the tab keeps it with its idempotency key, so that
// even a reload cannot make it two. Meanwhile the view offers a retry instead of its form.
import { explain, freshName } from "./api.js";
import { announce, once, say, timeText } from "./dom.js";

/**
 * Returns the function that sends a request.
 *
 * @param parts of a view with `form`, `error` and the notice `unfinished`
 * @param place where the tab keeps the request
 * @param steps `send(request, headers)` calls the API, `describe(request)` fills the notice, and `done(answer)` leads on
 */
export function deliveryOf(parts, place, { send, describe, done }) {
  const kept = () => JSON.parse(sessionStorage.getItem(place));
  const showUnfinished = () => {
    parts.unfinished.hidden = !kept();
    parts.form.hidden = Boolean(kept());
    if (kept()) {
      describe(kept());
    }
  };
  let sending = false;
  const deliver = async (request) => {
    if (sending) {
      return;
    }
    sending = true;
    try {
      sessionStorage.setItem(place, JSON.stringify(request));
      const answer = await send(request, { "Idempotency-Key": request.name });
      sessionStorage.removeItem(place);
      done(answer);
    } catch (failure) {
      if (!failure.unsure) {
        sessionStorage.removeItem(place);
      }
      showUnfinished();
      explain(failure.unsure ? parts.unfinishedError : parts.error, failure);
    } finally {
      sending = false;
    }
  };
  parts.askAgain.addEventListener("click", () => once(parts.askAgain, () => deliver(kept())));
  showUnfinished();
  return (request) => deliver({ ...request, name: freshName() });
}

/** The words for an answer to a request that the wallet had accepted before; undefined for a new one. */
export function repetitionOf(answer) {
  return answer.repeated ? say("repeated", timeText(answer.createdAtMillis)) : undefined;
}

/** Leads to an accepted transfer, or to its wallet if it waits for approval. */
export function follow(answer) {
  const waits = answer.state === "awaiting-approval";
  announce(repetitionOf(answer) ?? say(waits ? "nowWaits" : "accepted"));
  location.hash = waits ? `#/wallets/${encodeURIComponent(answer.walletId)}` : `#/transfers/${encodeURIComponent(answer.id)}`;
}
