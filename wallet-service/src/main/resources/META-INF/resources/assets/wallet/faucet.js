// Test coins of the development network.
import { explain, post } from "./api.js";
import { dropKey, keyOf, repetitionOf } from "./delivery.js";
import { announce, once, say } from "./dom.js";

const COINS = "10";

/** Makes a button request test coins for the wallet that `choose` returns, and open that wallet. */
export function offerFaucet(button, error, choose) {
  button.addEventListener("click", () =>
    once(button, async () => {
      error.replaceChildren();
      try {
        const wallet = await choose();
        const place = `rensa.faucet.${wallet.id}`;
        const answer = await post("/faucet", { address: wallet.address, coins: COINS }, { "Idempotency-Key": keyOf(place) });
        dropKey(place);
        announce(repetitionOf(answer) ?? say("faucetComing"));
        location.hash = `#/wallets/${encodeURIComponent(wallet.id)}`;
      } catch (failure) {
        explain(error, failure);
      }
    }),
  );
}
