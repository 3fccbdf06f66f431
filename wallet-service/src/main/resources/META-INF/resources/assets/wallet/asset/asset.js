// The network's assets, and one of them: its totals, its rules, and the issuer's tasks.
import { call } from "../api.js";
import { announce, copy, say, setText } from "../dom.js";
import { linkToExplorer } from "../explorer.js";
import { addressFact, fillFacts, textFact } from "../facts.js";
import { clicks, forgiveEdits, submits } from "../forms.js";
import { sentence, show, unitsToExact } from "../money.js";
import { getNamed } from "../names.js";
import { hasRefunds } from "../network.js";
import { loadAssetPage, pathOf, requireAssets } from "./catalog.js";
import { fillAssets } from "./holdings.js";
import { offerValidity, readValidity } from "./validity.js";

export async function assetsView() {
  requireAssets();
  const parts = copy("view-assets");
  let pages = 1;
  const refresh = async () => {
    const assets = [];
    let page = {};
    for (let read = 0; read < pages && (read === 0 || page.next); read++) {
      page = await loadAssetPage(page.next);
      assets.push(...page.assets);
    }
    fillAssets(parts.list, [...assets].sort((a, b) => !a.issuerWalletId - !b.issuerWalletId));
    parts.empty.hidden = assets.length > 0;
    parts.more.hidden = !page.next;
  };
  clicks(parts.more, parts.error, () => {
    pages++;
    return refresh();
  });
  await refresh();
  return { root: parts.root, refresh };
}

export async function assetView(symbol) {
  const parts = copy("view-asset");
  const refresh = async () => {
    const asset = await getNamed(pathOf(symbol));
    showAsset(parts, asset);
    return asset;
  };
  const asset = await refresh();
  linkToExplorer(parts.explorer, `/asset/${asset.id}`, [asset.issuer]);
  offerValidity(parts, asset.validity);
  forgiveEdits(parts.validity);
  submits(parts.validity, parts.error, async () => {
    const validity = readValidity(parts);
    if (validity) {
      await call("PUT", `${pathOf(asset.id)}/validity`, JSON.stringify(validity));
      announce(say("saved"));
    }
  });
  return { root: parts.root, refresh, poll: refresh };
}

function showAsset(parts, { definition, totals, issuer, guardian, issuerWalletId }) {
  const { symbol, decimals, controllable, membersOnly } = definition;
  setText(parts.name, definition.name);
  setText(parts.symbol, symbol);
  for (const total of ["outstanding", "issued", "redeemed", "expired"]) {
    show(parts[total], unitsToExact(totals[total], decimals), symbol);
  }
  const possible = {
    admit: membersOnly,
    freeze: controllable,
    unfreeze: controllable,
    reclaim: controllable,
    refund: hasRefunds(),
    revoke: hasRefunds() && controllable,
    appoint: hasRefunds() && !guardian,
  };
  for (const link of parts.root.querySelectorAll("[data-task]")) {
    link.href = `#${pathOf(symbol)}/${link.dataset.task}`;
    link.closest("li, .button").hidden = !issuerWalletId || possible[link.dataset.task] === false;
  }
  parts.many.href = `#/wallets/${encodeURIComponent(issuerWalletId)}/issue/${symbol}`;
  parts.statement.href = `#${pathOf(symbol)}/statement`;
  parts.many.hidden = parts.tasks.hidden = parts.validity.hidden = !issuerWalletId;
  fillFacts(parts.facts, [
    addressFact(say("issuer"), issuer),
    guardian ? addressFact(say("guardian"), guardian) : textFact(say("guardian"), say("noGuardian")),
    ...fixedFacts(definition, definition.cap && unitsToExact(definition.cap, decimals)),
  ]);
}

/** What can never change about an asset. */
export function fixedFacts({ symbol, decimals, utcOffsetMinutes, transferable, membersOnly, controllable }, cap) {
  return [
    textFact(say("transfers"), say(transferable ? "transferable" : "notTransferable")),
    textFact(say("holders"), say(membersOnly ? "membersOnly" : "openToAll")),
    textFact(say("control"), say(controllable ? "controllable" : "notControllable")),
    textFact(say("cap"), cap ? sentence(cap, symbol) : say("noLimit")),
    textFact(say("decimals"), String(decimals)),
    textFact(say("zone"), offsetText(utcOffsetMinutes)),
  ];
}

export function offsetText(minutes) {
  const two = (number) => String(Math.trunc(number)).padStart(2, "0");
  return `UTC${minutes < 0 ? "−" : "+"}${two(Math.abs(minutes) / 60)}:${two(Math.abs(minutes) % 60)}`;
}
