// Shows one view at a time: a card is awaited, amounts are entered, or a request is answered. A view is
// { root, enter(), leave?(), holds?, ignores?(cards, text) }. While it `holds` the counter, no other sale or refund can
// begin. A scan replaces it, unless it `ignores` that scan.
import { announce, ask, copy, say, setOptional, setText } from "../wallet/dom.js";
import { exact } from "../wallet/money.js";
import { answerView } from "./answer.js";
import { dayOf } from "./day.js";
import { refundView, saleView } from "./entry.js";
import { begin, cancelRequest, hasEnded, isOf, stepsOf, unfinished } from "./requests.js";
import { Scanner } from "./scanner.js";
import { forget } from "./storage.js";
import { waitingView } from "./waiting.js";

const REFRESH_MILLIS = 15_000;

export class Counter {
  #till;
  #parts = copy("till-open");
  #view = null;
  #waiting;
  #refreshDay;
  #signal;

  /** Requests whose answers the cashier must see before the next sale. */
  #earlier = [];

  /** The ids of cancellations that the wallet has not confirmed. */
  #undelivered = new Set();

  /** The ids of requests that the wallet has answered, so that nothing is left to send. */
  #answered = new Set();

  /** A new tab continues the open sales of the others, so the tabs tell each other what they cancel. */
  #tabs = new BroadcastChannel("rensa.till-cancellations");

  /** It works until the signal ends that. */
  constructor(till, signedOut, signal) {
    this.#till = till;
    this.#signal = signal;
    this.root = this.#parts.root;
    this.signedOut = signedOut;
    this.#waiting = waitingView((card, balances) => this.#serve(card, balances), signal);
    this.#refreshDay = dayOf(this.#parts, this);
    this.#offerAssets();
    this.scanner = new Scanner((scan) => this.#scanned(scan), signal);
    this.#tabs.addEventListener("message", ({ data }) => this.#cancelledElsewhere(data), { signal });
    const refresh = () => {
      if (document.visibilityState === "visible") {
        this.#view.age?.();
        this.#refreshDay();
      }
    };
    const timer = setInterval(refresh, REFRESH_MILLIS);
    signal.addEventListener("abort", () => clearInterval(timer));
    document.addEventListener("visibilitychange", refresh, { signal });
    addEventListener("beforeunload", (event) => this.#owesCustomer() && event.preventDefault(), { signal });
  }

  /** What signing out would leave unsent, in words. The stored requests include those of other tabs. */
  async warning() {
    const open = (await unfinished(this.#till)).filter(({ id }) => !this.#answered.has(id));
    const cancellations = open.filter(({ cancel }) => cancel).length;
    const others = open.length - cancellations;
    const warnings = [cancellations > 0 && say("tillUndelivered", cancellations), others > 0 && say("tillUnanswered", others)];
    return warnings.filter(Boolean).join(" ");
  }

  /** Whether a cancellation or a refund has no answer yet. */
  #owesCustomer() {
    const { request } = this.#view;
    return this.#undelivered.size > 0 || Boolean(request?.refund && !this.#answered.has(request.id));
  }

  asset() {
    return this.#till.assets[this.#parts.asset.selectedIndex];
  }

  /** Begins with the requests from before a reload. Cancellations go on out of sight. */
  open(requests) {
    this.#earlier = requests.filter(({ cancel }) => !cancel);
    this.next();
    requests.filter(({ cancel }) => cancel).forEach((request) => this.#follow(answerView(request, true, this), true));
    this.#refreshDay();
  }

  /** Turns to the next customer, unless an earlier request needs an answer first. */
  next = () => {
    const request = this.#earlier.shift();
    this.#show(request ? answerView(request, true, this) : this.#waiting);
    if (request) {
      this.#follow(this.#view, true);
    }
  };

  /** Replaces the view at once, but sends the request only after it is on the disk. */
  async send(request, inDoubt = false) {
    const before = this.#view;
    const stored = begin(this.#till, request);
    const view = answerView(request, false, this);
    this.#show(view);
    try {
      await stored;
    } catch {
      announce(say("tillNoStorage"));
      this.#show(before);
      if (before.request) {
        this.#follow(before, true);
      }
      return;
    }
    if (request.cancel) {
      this.#tabs.postMessage(request);
      view.update({ state: "cancelling" });
    }
    this.#follow(view, inDoubt);
  }

  /** Serves the first of these codes that is a card's. */
  lookUp(cards) {
    this.#show(this.#waiting);
    this.#waiting.scan(...cards);
  }

  async undo(sale) {
    const asset = this.#till.assets.find((each) => each.asset === sale.asset);
    if (this.#view.holds) {
      return;
    }
    if (sale.state === "final") {
      this.#show(refundView(asset, sale, this));
    } else if (await ask(say("tillCancelAsk", sale.order), say("tillCancelledHelp"), say("tillCancel"))) {
      const quantity = exact(sale.spent.quantity) > 0n ? sale.spent.quantity : undefined;
      const cancelled = { order: sale.order, quantity, earnQuantity: sale.earned.quantity };
      this.send(cancelRequest(asset, cancelled, sale.atMillis));
    }
  }

  /** Follows a request while its view is shown, and a cancellation to its end. */
  async #follow(view, inDoubt) {
    const { request } = view;
    const isWanted = () => !this.#signal.aborted && (view === this.#view || Boolean(request.cancel));
    for await (const step of stepsOf(request, inDoubt, isWanted)) {
      if (step.state === "cancelled" || (step.state === "refused" && !request.cancel)) {
        forget(request);
      } else if (hasEnded(step) && view !== this.#view) {
        this.#recall(request);
      }
      if (step.failure?.status === 401) {
        this.signedOut(step.failure);
        return;
      }
      view.update(step);
      this.#countUndelivered(request, step);
      this.#lock();
      if (view === this.#view || hasEnded(step)) {
        this.#refreshDay();
      }
    }
  }

  /** This tab sends the cancellation too, because the other one may be closed first. */
  #cancelledElsewhere(cancellation) {
    if (!isOf(this.#till, cancellation)) {
      return;
    }
    const isItsSale = (request) => request?.id === cancellation.order;
    this.#earlier = this.#earlier.filter((request) => !isItsSale(request));
    const view = answerView(cancellation, !isItsSale(this.#view.request), this);
    if (isItsSale(this.#view.request)) {
      // A repetition may have stored the sale again.
      forget(this.#view.request);
      view.update({ state: "cancelling" });
      this.#show(view);
    }
    this.#follow(view, true);
  }

  /** A cancellation has failed out of sight, so its customer may have paid twice. */
  #recall(request) {
    this.#earlier.push(request);
    if (this.#view === this.#waiting) {
      this.next();
    }
  }

  #countUndelivered({ id }, step) {
    const { state, failure } = step;
    // The wallet remembers a cancellation that it has confirmed, also while the till cannot reach it.
    if (hasEnded(step) || state === "pending" || state === "absent") {
      this.#answered.add(id);
    } else if (!failure || failure.code) {
      this.#answered.delete(id);
    }
    if (state === "cancelling" && !this.#answered.has(id)) {
      this.#undelivered.add(id);
    } else {
      this.#undelivered.delete(id);
    }
    const { size } = this.#undelivered;
    setOptional(this.#parts.undelivered, size > 0 && say("tillUndelivered", size));
  }

  #serve(card, balances) {
    const asset = this.asset();
    const view = saleView(asset, card, balances.find((balance) => balance.asset === asset.asset), this);
    this.#show({ ...view, again: () => this.#serve(card, balances) });
  }

  #scanned({ cards, text, isWhole }) {
    if (this.#view.ignores?.(cards, text) || !isWhole) {
      return;
    }
    if (this.#earlier.length > 0) {
      this.next();
    } else {
      this.lookUp(cards.length > 0 ? cards : [text]);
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
