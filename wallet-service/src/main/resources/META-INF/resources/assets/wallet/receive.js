// A wallet's addresses to be paid at, to be read, copied or scanned.
import { get } from "./api.js";
import { copy, copyText, say, setOptional, setText, setWhole } from "./dom.js";
import { offerAccounts } from "./forms.js";
import { incomingOf } from "./incoming.js";
import { sentence, show } from "./money.js";
import { labelOf } from "./names.js";
import { symbol } from "./network.js";
import { addressOf } from "./place.js";

export async function receiveView(id) {
  const path = `/wallets/${encodeURIComponent(id)}`;
  const parts = copy("view-receive");
  let wallet = await get(path);
  const account = () => wallet.accounts[parts.account.selectedIndex];
  setText(parts.wallet, labelOf(wallet));
  parts.back.href = `#${path}`;
  offerAccounts(parts, wallet);
  const showAccount = () => {
    const { address } = account();
    parts.qr.src = addressOf(`/accounts/${encodeURIComponent(address)}/qr.svg`);
    setWhole(parts.address, address);
    showBalance(parts, account());
  };
  parts.account.addEventListener("change", showAccount);
  parts.copy.addEventListener("click", () => copyText(account().address));
  showAccount();
  const loadIncoming = incomingOf(path);
  const refresh = async () => {
    const { payments, complete } = await loadIncoming();
    wallet = await get(path);
    showBalance(parts, account());
    const sum = payments
      .filter((payment) => payment.account === account().index && !payment.missingSince)
      .reduce((total, payment) => total + BigInt(payment.amount), 0n);
    setOptional(parts.incoming, sum ? say(complete ? "incoming" : "incomingAtLeast", sentence(sum, symbol())) : "");
  };
  await refresh();
  return { root: parts.root, refresh, poll: refresh };
}

function showBalance(parts, account) {
  if (account.balance === undefined) {
    setText(parts.balance, say("unknownBalance"));
  } else {
    show(parts.balance, account.balance, symbol());
  }
}
