// The assets that a wallet holds, with what expires next, and those that it issues.
import { comingDayText, dayText, plusDays, today } from "../days.js";
import { copy, fillList, say, setOptional, setText } from "../dom.js";
import { accountName } from "../forms.js";
import { exact, grouped, sentence, show, unitsToExact } from "../money.js";
import { maySend, pathOf } from "./catalog.js";

/** An expiry within this many days stands out. */
const SOON_DAYS = 30;

export function showHoldings(parts, wallet, holdings, assets) {
  const key = (holding) => `${holding.account} ${holding.asset}`;
  fillList(parts.holdings, holdings, key, () => copy("item-holding"), (item, holding) => {
    fillHolding(item, wallet, holding);
    const path = `#/wallets/${encodeURIComponent(wallet.id)}/${holding.account}`;
    item.redeem.href = `${path}/redeem/${holding.symbol}`;
    item.transfer.href = `${path}/transfer/${holding.symbol}`;
    item.transfer.hidden = !maySend(holding, assets);
    item.actions.hidden = wallet.watchOnly || holding.frozen || exact(holding.quantity) === 0n;
  });
  const issued = assets.filter((asset) => asset.issuerWalletId === wallet.id);
  parts.issuedSection.hidden = issued.length === 0;
  fillAssets(parts.issued, issued);
}

function fillHolding(item, wallet, holding) {
  const account = wallet.accounts.length > 1 && wallet.accounts.find(({ index }) => index === holding.account);
  setText(item.name, account ? `${holding.name} · ${accountName(account)}` : holding.name);
  item.name.href = `#${pathOf(holding.symbol)}`;
  item.frozen.hidden = item.frozenHelp.hidden = !holding.frozen;
  item.member.hidden = !holding.member;
  show(item.sum, exact(holding.quantity), holding.symbol);
  const available = unitsToExact(holding.available, holding.decimals);
  const differs = !holding.frozen && available !== exact(holding.quantity);
  setOptional(item.pending, differs ? say("pendingBalance", sentence(available, holding.symbol)) : "");
  setOptional(item.held, holding.held > 0 && say("alsoHeld", sentence(exact(holding.heldQuantity), holding.symbol)));
  const next = holding.lots.find((lot) => lot.lastDay);
  setOptional(item.expiry, next && say("expiresOn", grouped(exact(next.quantity)), comingDayText(next.lastDay), holding.symbol));
  item.expiry.classList.toggle("soon", Boolean(next) && next.lastDay < plusDays(today(), SOON_DAYS));
  item.details.hidden = holding.lots.length < 2;
  fillList(item.lots, holding.lots, (lot) => lot.lastDay ?? "", () => copy("item-fact"), (row, lot) => {
    setText(row.name, lot.lastDay ? dayText(lot.lastDay) : say("neverExpires"));
    setText(row.value, sentence(exact(lot.quantity), holding.symbol));
  });
}

/** Cards of assets with their outstanding amounts. */
export function fillAssets(list, assets) {
  fillList(list, assets, (asset) => asset.id, () => copy("item-asset"), (item, { definition, totals, issuerWalletId }) => {
    setText(item.name, definition.name);
    item.name.href = `#${pathOf(definition.symbol)}`;
    item.own.hidden = !issuerWalletId;
    show(item.sum, unitsToExact(totals.outstanding, definition.decimals), definition.symbol);
  });
}
