// Sends a request that moves value exactly once. The browser keeps the request with its idempotency key until its outcome
// is known, so that neither a reload, nor another tab, nor a refused retry can pay twice.
//
// 1. The answer is lost. The view offers a retry instead of its form, in every tab.
// 2. The retry is refused, and the wallet says that nothing was paid. The form returns.
// 3. A refusal without an outcome, as for a revoked API key, says nothing about the first attempt. The person may retry,
//    or change the request. The changed request has the same key, so the wallet accepts at most one of the two.
// 4. The person gives up. The wallet closes the key and the form returns, or it answers with the request that it has.
import { isSignedIn } from "../session.js";
import { identityOf } from "./actor.js";
import { explain, freshName, NoAnswer, post } from "./api.js";
import { transact } from "./database.js";
import { announce, once, say, setText, timeText } from "./dom.js";
import { status } from "./network.js";

const DATABASE = "rensa.wallet";

/** Several people may sign in to one browser. Each of them finds only their own requests and keys. */
function own(place) {
  return isSignedIn ? `${identityOf(status().caller)} ${place}` : place;
}

/** The idempotency key of a button. It stays the same, also across a reload, until `dropKey`. */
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
 * @param place where the browser keeps the request
 * @param steps `send(request, headers)` calls the API, `describe(request)` fills the notice, `done(answer)` leads on,
 *     and `payerOf(request)` gives the id of the paying wallet. Without it, the request cannot be given up
 */
export function deliveryOf(parts, place, steps) {
  const { send, describe, done, payerOf } = steps;
  const id = own(place);
  /** The unfinished request that this view shows. */
  let shown;
  let key = freshName();
  const keep = async (request) => {
    await transact(DATABASE, (store) => (request ? store.put({ id, request }) : store.delete(id)));
    shown = request;
  };
  const load = async () => {
    // A tab that was open during the upgrade from 0.8 has its request in the session storage.
    if (sessionStorage.getItem(id)) {
      await keep(JSON.parse(sessionStorage.getItem(id)));
      sessionStorage.removeItem(id);
    }
    return (await transact(DATABASE, (store) => store.get(id)))?.request;
  };
  const showUnfinished = () => {
    parts.unfinished.hidden = !shown;
    parts.form.hidden = Boolean(shown);
    parts.changeRequest.hidden = true;
    if (shown) {
      describe(shown);
    }
  };
  /** Another tab may have begun a new request meanwhile. One that cannot be deleted is only offered again. */
  const forget = async (request) => {
    await load()
      .then((kept) => kept?.name === request.name && keep(undefined))
      .catch(() => {});
    shown = undefined;
  };
  const fail = async (failure, request, isRepetition) => {
    if (failure.outcome || (failure.unsure === false && !isRepetition)) {
      await forget(request);
    }
    showUnfinished();
    if (failure.outcome === "key-used" || (failure.outcome && failure.code === "idempotency-key-closed")) {
      key = freshName();
      parts.error.hidden = false;
      setText(parts.error, say(failure.outcome === "key-used" ? "earlierAccepted" : "earlierGivenUp"));
      return;
    }
    parts.changeRequest.hidden = failure.unsure !== false;
    explain(shown ? parts.unfinishedError : parts.error, failure);
  };

  let sending = false;
  const deliver = async (content) => {
    if (sending) {
      return;
    }
    sending = true;
    const isRepetition = Boolean(shown);
    key = shown?.name ?? key;
    const request = { ...content, name: key };
    try {
      const kept = await load();
      if (kept && (kept.name !== shown?.name || payerOf?.(kept) !== payerOf?.(request))) {
        // The person must see another tab's request first, because it may be the same payment. A key belongs to its payer.
        shown = kept;
        showUnfinished();
        return;
      }
      await keep(request);
      const answer = await send(request, { "Idempotency-Key": key });
      if (!answer?.id) {
        throw new NoAnswer("the answer is not the wallet's");
      }
      await forget(request);
      key = freshName();
      done(answer);
    } catch (failure) {
      await fail(failure, request, isRepetition);
    } finally {
      sending = false;
    }
  };

  const giveUp = async (request) => {
    if (sending) {
      return;
    }
    sending = true;
    try {
      const path = `/wallets/${encodeURIComponent(payerOf(request))}/closed-keys`;
      const answer = await post(path, undefined, { "Idempotency-Key": request.name });
      const accepted = answer?.transfer ?? answer?.approval ?? answer?.payout;
      if (!accepted && !answer?.unpaid) {
        throw new NoAnswer("the answer is not the wallet's");
      }
      await forget(request);
      key = freshName();
      if (accepted) {
        done({ ...accepted, repeated: true });
      } else {
        parts.unfinishedError.replaceChildren();
        showUnfinished();
        announce(say("givenUp"));
      }
    } catch (failure) {
      explain(parts.unfinishedError, failure);
    } finally {
      sending = false;
    }
  };

  parts.giveUp.hidden = !payerOf;
  parts.giveUp.addEventListener("click", () => once(parts.giveUp, () => giveUp(shown)));
  parts.askAgain.addEventListener("click", () => once(parts.askAgain, () => deliver(shown)));
  parts.changeRequest.addEventListener("click", () => {
    parts.changeRequest.hidden = true;
    parts.form.hidden = false;
  });
  showUnfinished();
  load().then(
    (kept) => {
      shown = kept;
      showUnfinished();
    },
    (failure) => explain(parts.error, failure),
  );
  return deliver;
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
