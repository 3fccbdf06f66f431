// An asset's statement of a period, with what each shop is owed, its CSV, and its proof.
import { explainReason, post, query, saveAnswer } from "../api.js";
import { dayText, offerMonths, plusDays } from "../days.js";
import { dropKey, follow, keyOf } from "../delivery.js";
import { announce, copy, fillList, say, setOptional, setText } from "../dom.js";
import { clicks, submits } from "../forms.js";
import { sentence, show, unitsToExact } from "../money.js";
import { getNamed, partyOf } from "../names.js";
import { pickWallets } from "../picker.js";
import { isUnpaid } from "../states.js";
import { offsetText } from "./asset.js";
import { loadAsset, pathOf } from "./catalog.js";

const WAIT_SECONDS = 30;

export async function reportView(symbol) {
  const parts = copy("view-report");
  const asset = await loadAsset(symbol);
  const path = pathOf(asset.id);
  // Anybody may certify a statement, so an auditor's wallet can do it too.
  const picker = asset.issuerWalletId ? null : await pickWallets(parts.certifier, { paying: true });
  parts.certifier.hidden = !picker;
  setText(parts.asset, asset.definition.name);
  parts.back.href = `#${pathOf(symbol)}`;
  setText(parts.zone, say("zoneIs", offsetText(asset.definition.utcOffsetMinutes)));
  offerMonths(parts, asset.today);
  const period = () => query({ from: parts.from.value, to: parts.to.value });
  let statement;
  const load = async () => {
    parts.result.hidden = true;
    statement = await getNamed(`${path}/statement${period()}`);
    showStatement(parts, statement);
  };
  submits(parts.form, parts.error, load);
  submits(parts.shopForm, parts.shopError, () => showShop(parts, statement));
  clicks(parts.csv, parts.error, () => saveAnswer(`${path}/statement.csv${period()}`));
  clicks(parts.certify, parts.proofError, () => {
    const walletId = asset.issuerWalletId ?? picker.chosen()[0]?.id;
    if (!walletId) {
      throw new Error(say("walletMissing"));
    }
    return certify(parts, statement, { walletId, account: asset.issuerAccount });
  });
  clicks(parts.genesis, parts.proofError, () => saveAnswer("/genesis", "genesis.json"));
  await load();
  return { root: parts.root };
}

function showStatement(parts, statement) {
  const { definition, opening, closing, issued, redeemed, expired, closed } = statement;
  const amount = (units) => unitsToExact(units, definition.decimals);
  setText(parts.period, say("period", dayText(statement.from), dayText(statement.to)));
  setText(parts.closed, say(closed ? "periodClosed" : "periodOpen"));
  parts.closed.className = `chip ${closed ? "good" : "warn"}`;
  show(parts.opening, amount(opening.outstanding), definition.symbol);
  show(parts.issued, amount(issued), definition.symbol, "+");
  show(parts.redeemed, -amount(redeemed), definition.symbol, "+");
  show(parts.expired, -amount(expired), definition.symbol);
  show(parts.closing, amount(closing.outstanding), definition.symbol);
  const text = (units) => sentence(amount(units), definition.symbol);
  const reversed = [["issuedAfter", statement.revoked], ["redeemedAfter", statement.refunded]].filter(([, units]) => amount(units) > 0n);
  setOptional(parts.reversed, reversed.map(([words, units]) => say(words, text(units))).join("\n"));
  const others = { redeemed: statement.unlisted, refunded: statement.unlistedRefunds };
  const isCut = amount(others.redeemed) !== 0n || amount(others.refunded) !== 0n;
  const shops = [...statement.shops, ...(isCut ? [others] : [])];
  fillList(parts.shops, shops, ({ shop }) => shop ?? "", () => copy("item-shop"), (item, { shop, redeemed: owed, refunded }) => {
    setText(item.name, shop ? partyOf(shop) : say("otherShops"));
    item.name.title = shop ?? "";
    setOptional(item.refunds, amount(refunded) > 0n && say("afterRefunds", text(refunded)));
    setText(item.value, text(owed));
  });
  parts.shops.hidden = shops.length === 0;
  parts.noShops.hidden = shops.length > 0;
  parts.shopForm.hidden = !isCut;
  setText(parts.shopSum, "");
  showGiven(parts, statement);
  parts.proof.hidden = !closed;
  parts.notOver.hidden = closed;
  parts.command.hidden = true;
  parts.result.hidden = false;
}

function showGiven(parts, statement) {
  const { decimals, symbol } = statement.definition;
  const amount = (units) => unitsToExact(units ?? 0, decimals);
  const hasIssues = ({ issued, revoked }) => amount(issued) !== 0n || amount(revoked) !== 0n;
  const givers = statement.shops.filter(hasIssues);
  fillList(parts.givers, givers, ({ shop }) => shop, () => copy("item-shop"), (item, { shop, issued, revoked }) => {
    setText(item.name, partyOf(shop));
    item.name.title = shop;
    setOptional(item.refunds, amount(revoked) > 0n && say("afterTakingBack", sentence(amount(revoked), symbol)));
    setText(item.value, sentence(amount(issued), symbol));
  });
  parts.givenIncomplete.hidden = statement.issuesComplete || !hasIssues(statement);
  parts.given.hidden = givers.length === 0 && parts.givenIncomplete.hidden;
}

/** A statement lists only the largest shops, so holders who make shops up can push a real one out of it. */
async function showShop(parts, { asset, definition, from, to }) {
  setText(parts.shopSum, "");
  const shop = parts.shop.value.trim();
  if (!shop) {
    parts.shop.focus();
    return;
  }
  const { shops: [found], complete } = await getNamed(`${pathOf(asset)}/shops${query({ from, to, shop })}`);
  const sum = sentence(unitsToExact(found.redeemed, definition.decimals), definition.symbol);
  setText(parts.shopSum, `${say("shopSum", partyOf(found.shop), sum)} ${complete ? "" : say("shopSumIncomplete")}`);
}

/**
 * The proof is the receipt of one transaction that certifies the day before the period and its last day.
 * The tab keeps its idempotency key, so that a second click pays no second fee.
 */
async function certify(parts, { asset, definition, from, to }, { walletId, account }) {
  const place = `rensa.certify.${asset}.${walletId}.${account}.${from}.${to}`;
  const operations = [plusDays(from, -1), to].map((day) => ({ kind: "certify", asset, day }));
  const headers = { "Idempotency-Key": keyOf(place), Prefer: `wait=${WAIT_SECONDS}` };
  const transfer = await post(`/wallets/${encodeURIComponent(walletId)}/operations`, { account, operations }, headers);
  if (transfer.state === "final") {
    const name = `${definition.symbol}-${from}-${to}-proof.json`;
    await saveAnswer(`/transfers/${encodeURIComponent(transfer.id)}/receipt`, name);
    setText(parts.verify, `./rensa verify ${name} --genesis genesis.json`);
    parts.command.hidden = false;
    announce(say("proofSaved"));
  } else if (isUnpaid(transfer.state)) {
    dropKey(place);
    explainReason(parts.proofError, transfer.reasonCode, transfer.reason);
  } else {
    // The transfer's page offers the receipt once it is final.
    follow(transfer);
  }
}
