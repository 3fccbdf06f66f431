// Shows one view at a time: a card is awaited, amounts are entered, or a request is answered. A view is
// { root, enter(), leave?(), holds?, card? }. While it `holds` the counter, no other sale or refund can begin.
import { plainCode } from "../card/texts.js";
import { announce, copy, say, setText } from "../wallet/dom.js";
import { answerView } from "./answer.js";
import { dayOf } from "./day.js";
import { refundView, saleView } from "./entry.js";
import { begin, unfinished } from "./requests.js";
import { listenToScanner } from "./scanner.js";
import { waitingView } from "./waiting.js";

const REFRESH_MILLIS = 15_000;

export class Counter {
  #till;
  #parts = copy("till-open");
  #view = null;
  #waiting;
  #refreshDay;

  /** It works until the signal ends that. */
  constructor(till, signedOut, signal) {
    this.#till = till;
    this.root = this.#parts.root;
    this.signedOut = signedOut;
    this.#waiting = waitingView((card, balances) => this.#serve(card, balances), signal);
    this.#refreshDay = dayOf(this.#parts, this);
    this.#offerAssets();
    listenToScanner((card) => this.#scanned(card), signal);
    const refresh = () => document.visibilityState === "visible" && this.#refreshDay();
    const timer = setInterval(refresh, REFRESH_MILLIS);
    signal.addEventListener("abort", () => clearInterval(timer));
    document.addEventListener("visibilitychange", refresh, { signal });
  }

  asset() {
    return this.#till.assets[this.#parts.asset.selectedIndex];
  }

  /** Turns to the next customer, unless a request from before a reload needs an answer first. */
  next = () => {
    const request = this.#view === null || this.#view.resumed ? unfinished(this.#till) : undefined;
    if (request) {
      this.#follow(request, true).resumed = true;
    } else {
      this.#show(this.#waiting);
    }
  };

  send(request, inDoubt = false) {
    try {
      begin(this.#till, request);
    } catch {
      announce(say("tillNoStorage"));
      return;
    }
    this.#follow(request, inDoubt);
  }

  lookUp(card) {
    this.#show(this.#waiting);
    this.#waiting.scan(card);
  }

  undo(sale) {
    if (!this.#view.holds) {
      this.#show(refundView(this.#till.assets.find(({ asset }) => asset === sale.asset), sale, this));
    }
  }

  changed() {
    this.#lock();
    this.#refreshDay();
  }

  #follow(request, inDoubt) {
    const view = answerView(request, inDoubt, this);
    this.#show(view);
    view.run();
    return view;
  }

  #serve(card, balances) {
    const asset = this.asset();
    const view = saleView(asset, card, balances.find((balance) => balance.asset === asset.asset), this);
    this.#show({ ...view, again: () => this.#serve(card, balances) });
  }

  /** A scanner on a stand reads a card for as long as it lies there, which must not hide the answer to its sale. */
  #scanned(card) {
    if (!this.#view.holds && plainCode(card) !== plainCode(this.#view.card ?? "")) {
      this.lookUp(card);
    }
  }

  #show(view) {
    if (view !== this.#view) {
      this.#view?.leave?.();
      this.#view = view;
      this.#parts.counter.replaceChildren(view.root);
      scrollTo(0, 0);
    }
    view.enter();
    this.#lock();
  }

  #lock() {
    this.#parts.salesBox.disabled = this.#parts.asset.disabled = Boolean(this.#view.holds);
  }

  #offerAssets() {
    const { asset, assetField, shop, name } = this.#parts;
    setText(shop, this.#till.shopName);
    setText(name, this.#till.name);
    asset.append(...this.#till.assets.map((each) => new Option(`${each.name} (${each.symbol})`)));
    assetField.hidden = this.#till.assets.length < 2;
    asset.addEventListener("change", () => {
      this.#view.again?.();
      this.#refreshDay();
    });
  }
}
