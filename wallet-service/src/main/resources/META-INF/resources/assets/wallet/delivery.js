// Sends a request that moves value exactly once. The tab keeps a form's idempotency key until the wallet has accepted a
// request with it, so that neither a reload nor a refused retry can pay twice.
//
// 1. The answer is lost. The view offers a retry instead of its form.
// 2. The retry is refused, for example by a locked vault. That says nothing about the first attempt, so the view stays.
// 3. If the wallet refuses the request itself, the person may change it. The changed request has the same key, so the
//    wallet accepts at most one of the two.
import { isSignedIn } from "../session.js";
import { identityOf } from "./actor.js";
import { explain, freshName, NoAnswer } from "./api.js";
import { endsRequest, isTaken, refusesContent } from "./certainty.js";
import { announce, once, say, setText, timeText } from "./dom.js";
import { status } from "./network.js";

/** Several people may sign in to one tab. Each of them finds only their own requests and keys. */
function own(place) {
  return isSignedIn ? `${identityOf(status().caller)} ${place}` : place;
}

/** The idempotency key of a form or a button. It stays the same, also across a reload, until `dropKey`. */
export function keyOf(place) {
  const key = sessionStorage.getItem(own(`${place}.key`)) ?? freshName();
  sessionStorage.setItem(own(`${place}.key`), key);
  return key;
}

export function dropKey(place) {
  sessionStorage.removeItem(own(`${place}.key`));
}

/**
 * Returns the function that sends a request.
 *
 * @param parts of a view with `form`, `error` and the notice `unfinished`
 * @param place where the tab keeps the request
 * @param steps `send(request, headers)` calls the API, `describe(request)` fills the notice, and `done(answer)` leads on
 */
export function deliveryOf(parts, place, { send, describe, done }) {
  const item = own(place);
  const kept = () => JSON.parse(sessionStorage.getItem(item));
  const keep = (request) => (request ? sessionStorage.setItem(item, JSON.stringify(request)) : sessionStorage.removeItem(item));
  const showUnfinished = () => {
    parts.unfinished.hidden = !kept();
    parts.form.hidden = Boolean(kept());
    parts.changeRequest.hidden = true;
    if (kept()) {
      describe(kept());
    }
  };
  const finish = () => {
    keep(null);
    dropKey(place);
  };
  const fail = (failure, earlier) => {
    if (isTaken(failure)) {
      finish();
      showUnfinished();
      parts.error.hidden = false;
      setText(parts.error, say("earlierAccepted"));
      return;
    }
    if (endsRequest(failure, false)) {
      // Only this attempt has ended. An earlier one stays unfinished.
      keep(earlier);
    }
    showUnfinished();
    parts.changeRequest.hidden = !refusesContent(failure);
    explain(kept() ? parts.unfinishedError : parts.error, failure);
  };
  let sending = false;
  const deliver = async (request) => {
    if (sending) {
      return;
    }
    sending = true;
    const earlier = kept();
    try {
      keep(request);
      const answer = await send(request, { "Idempotency-Key": request.name });
      if (!answer?.id) {
        throw new NoAnswer("the answer is not the wallet's");
      }
      finish();
      done(answer);
    } catch (failure) {
      fail(failure, earlier);
    } finally {
      sending = false;
    }
  };
  parts.askAgain.addEventListener("click", () => once(parts.askAgain, () => deliver(kept())));
  parts.changeRequest.addEventListener("click", () => {
    parts.changeRequest.hidden = true;
    parts.form.hidden = false;
  });
  showUnfinished();
  return (request) => deliver({ ...request, name: kept()?.name ?? keyOf(place) });
}

/** The words for an answer to a request that the wallet had accepted before; undefined for a new one. */
export function repetitionOf(answer) {
  return answer.repeated ? say("repeated", timeText(answer.createdAtMillis)) : undefined;
}

/**
 * Leads to an accepted transfer, or to its wallet if there is none. A request that needs approval is answered with that
 * approval, also when it is repeated after the decision.
 */
export function follow(answer) {
  const isApproval = Boolean(answer.requestedBy);
  const transferId = isApproval ? answer.transferId : answer.id;
  if (transferId) {
    announce(repetitionOf(isApproval ? { ...answer, repeated: true } : answer) ?? say(answer.operations?.[0]?.hold ? "requestAccepted" : "accepted"));
    location.hash = `#/transfers/${encodeURIComponent(transferId)}`;
  } else {
    const refusal = answer.restored ? say("refusedAfterRestore") : say("notApproved");
    announce(answer.state === "refused" ? refusal : say("nowWaits"));
    location.hash = `#/wallets/${encodeURIComponent(answer.walletId)}`;
  }
}
