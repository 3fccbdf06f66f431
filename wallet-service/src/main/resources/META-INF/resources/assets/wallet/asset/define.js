// Defines a new asset.
import { copy, say, setText } from "../dom.js";
import { bytesOf } from "../fees.js";
import { textFact } from "../facts.js";
import { focusInvalid, forgiveEdits, judge, submits } from "../forms.js";
import { exact, exactToUnits, sentence } from "../money.js";
import { titleOf } from "../names.js";
import { symbol } from "../network.js";
import { pickWallets } from "../picker.js";
import { fixedFacts, offsetText } from "./asset.js";
import { requireAssets } from "./catalog.js";
import { orderOf, readQuantity } from "./order.js";
import { offerValidity, readValidity, validityText } from "./validity.js";

const SYMBOL = /^[A-Z][A-Z0-9]{0,11}$/;
const MAX_NAME_BYTES = 100;
const FEE = exact("1");
const FLAGS = ["transferable", "membersOnly", "controllable"];

/** With expiry at a month's end, a daily customer has one lot per month and not one per day. */
const PROPOSED_VALIDITY = { months: 6, monthEnd: true };

export async function defineView() {
  requireAssets();
  const parts = copy("view-define");
  const issuer = await pickWallets(parts.issuer, { paying: true });
  setText(parts.fee, say("defineFee", sentence(FEE, symbol())));
  offerOffsets(parts.offset);
  offerValidity(parts, PROPOSED_VALIDITY);
  forgiveEdits(parts.form);
  const order = orderOf(parts, "define");
  submits(parts.form, parts.error, () => review(parts, issuer.chosen()[0], order));
  return { root: parts.root };
}

/** Every half hour from UTC−12 to UTC+14, and the browser's own offset, which is chosen. */
function offerOffsets(select) {
  const own = -new Date().getTimezoneOffset() || 0;
  const offsets = new Set([own, ...Array.from({ length: 53 }, (_, step) => step * 30 - 720)]);
  select.append(...[...offsets].sort((a, b) => a - b).map((offset) => new Option(offsetText(offset), offset, false, offset === own)));
}

async function review(parts, wallet, order) {
  const definition = {
    symbol: parts.symbol.value.normalize("NFKC").trim().toUpperCase(),
    name: parts.name.value.trim(),
    decimals: Number(parts.decimals.value),
    utcOffsetMinutes: Number(parts.offset.value),
    ...Object.fromEntries(FLAGS.map((flag) => [flag, parts[flag].checked])),
  };
  const validity = readValidity(parts);
  const cap = parts.cap.value.trim() ? readQuantity(parts.cap, definition) : "0";
  const valid = [
    judge(parts.name, !definition.name ? say("nameMissing") : bytesOf(definition.name) > MAX_NAME_BYTES ? say("nameLong") : ""),
    judge(parts.symbol, SYMBOL.test(definition.symbol) ? "" : say("symbolWrong")),
  ];
  if (valid.includes(false) || !validity || !cap) {
    parts.advanced.open ||= !cap;
    focusInvalid(parts.form);
    return;
  }
  if (!wallet) {
    throw new Error(say("issuerMissing"));
  }
  const facts = [
    textFact(say("name"), `${definition.name} (${definition.symbol})`),
    textFact(say("issuer"), titleOf(wallet)),
    ...fixedFacts(definition, exact(cap)),
    textFact(say("validity"), validityText(validity)),
    textFact(say("fee"), sentence(FEE, symbol())),
  ];
  const units = Number(exactToUnits(exact(cap), definition.decimals));
  if (!judge(parts.cap, Number.isSafeInteger(units) ? "" : say("capTooLarge"))) {
    focusInvalid(parts.form);
    return;
  }
  const operations = [{ kind: "define", definition: { ...definition, cap: units || undefined }, validity }];
  await order({ walletId: wallet.id, operations, facts, title: say("defineConfirm"), yes: say("createAsset"), help: say("defineFinal") });
}
