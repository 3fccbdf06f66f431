// What an administrator checks after a restore or a rollback, and the confirmation.
import { get, post, query } from "./api.js";
import { announce, ask, copy, say, setOptional, setText, timeText } from "./dom.js";
import { submits } from "./forms.js";
import { loadStatus, status } from "./network.js";
import { showNotices } from "./notices.js";

/**
 * The answer of GET /restore/review.
 *
 * @typedef {object} Review
 * @property {boolean} open
 * @property {boolean} searching
 * @property {number} [lostFromMillis]
 * @property {number} [lostUntilMillis]
 * @property {{ name: string }[]} keys
 * @property {number} cards
 * @property {number} policies
 * @property {number} webhooks
 * @property {number} erasedWallets
 * @property {number} waitingTransfers
 */

export async function reviewView() {
  const parts = copy("view-review");
  /** @type {Review} */
  let review;
  const refresh = async () => {
    const next = await get("/restore/review");
    if (next.lostUntilMillis !== review?.lostUntilMillis) {
      // The ticks were for an earlier loss.
      parts.form.reset();
    }
    review = next;
    show(parts, review);
  };
  submits(parts.form, parts.error, async () => {
    await confirmReview(parts, review);
    await refresh();
  });
  await refresh();
  return { root: parts.root, refresh, poll: () => (review.searching ? refresh() : undefined) };
}

/**
 * @param {ReturnType<typeof copy>} parts
 * @param {Review} review
 */
function show(parts, review) {
  parts.none.hidden = review.open;
  parts.form.hidden = !review.open;
  parts.searching.hidden = !review.searching;
  setOptional(
    parts.lost,
    review.open && say("reviewLost", timeText(review.lostFromMillis), timeText(review.lostUntilMillis)),
  );
  setText(parts.keys, say("reviewKeysValid", review.keys.map(({ name }) => name).join(", ") || "0"));
  setText(parts.cards, say("reviewCardsValid", review.cards));
  setText(parts.policies, say("reviewPoliciesSet", review.policies, review.webhooks));
  setText(parts.erasures, say("reviewErasuresKnown", review.erasedWallets));
  setText(parts.waiting, say("reviewWaitingCount", review.waitingTransfers));
}

/**
 * @param {ReturnType<typeof copy>} parts
 * @param {Review} review
 */
async function confirmReview(parts, { lostUntilMillis }) {
  const open = parts.form.querySelector("input:not(:checked)");
  if (open) {
    open.focus();
    throw new Error(say("reviewIncomplete"));
  }
  if (await ask(say("reviewAsk"), say("reviewAskHelp"), say("reviewConfirm"))) {
    await post(`/restore/confirm${query({ lostUntilMillis })}`);
    announce(say("reviewConfirmed"));
    await loadStatus();
    showNotices(status());
  }
}
