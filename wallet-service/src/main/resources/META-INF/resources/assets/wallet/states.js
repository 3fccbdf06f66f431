// A transfer's states in words and colours. The English words are those of the API and the command line.
import { say } from "./dom.js";
import { status } from "./network.js";

const NAMES = {
  requested: "stateRequested",
  reserved: "stateReserved",
  signed: "stateSigned",
  submitted: "stateSubmitted",
  mined: "stateMined",
  final: "stateFinal",
  failed: "stateFailed",
  replaced: "stateReplaced",
  expired: "stateExpired",
  dropped: "stateDropped",
  "awaiting-approval": "stateAwaiting",
  approved: "stateApproved",
};

const COLOURS = { final: "good", failed: "bad", replaced: "bad", expired: "bad" };

/** Whether a block makes its payments final at once, as on a network of validators. */
export function isFinalAtOnce() {
  return status().confirmations === 1;
}

export function stateName(state) {
  if (state === "mined" && isFinalAtOnce()) {
    return say("stateInBlock");
  }
  return NAMES[state] ? say(NAMES[state]) : state;
}

export function stateColour(state) {
  return COLOURS[state] ?? "warn";
}

/** A chip with a transfer's state, while it is mined with its depth. */
export function showState(chip, transfer) {
  const isFormer = transfer.formerChain && transfer.state === "final";
  const text = isFormer
    ? say("stateFormerChain")
    : transfer.state === "mined" && transfer.confirmations !== undefined
      ? depth(transfer)
      : transfer.cancelling && !["final", "failed", "expired"].includes(transfer.state)
        ? say(transfer.state === "replaced" ? "stateCancelled" : "stateCancelling")
        : stateName(transfer.state);
  if (chip.textContent !== text) {
    chip.textContent = text;
  }
  chip.className = `chip ${isFormer ? "warn" : stateColour(transfer.state)}`;
  chip.toggleAttribute("data-confirming", transfer.state === "mined");
}

/** The same for a received payment. */
export function showReceivedState(chip, payment) {
  const text = payment.formerChain
    ? say("stateFormerChain")
    : payment.state === "orphaned"
      ? say("stateOrphaned")
      : payment.state === "mined" && payment.confirmations !== undefined
        ? depth(payment)
        : stateName(payment.state);
  if (chip.textContent !== text) {
    chip.textContent = text;
  }
  chip.className = `chip ${payment.formerChain || payment.state === "orphaned" ? "bad" : stateColour(payment.state)}`;
  chip.toggleAttribute("data-confirming", payment.state === "mined");
}

function depth({ confirmations }) {
  if (isFinalAtOnce()) {
    return stateName("mined");
  }
  return say("stateMinedDepth", Math.min(confirmations, status().confirmations), status().confirmations);
}

/** "2 of 6" until the payment has enough confirmations, then only their number. */
export function confirmationsText({ confirmations }) {
  const needed = status().confirmations;
  return confirmations < needed ? say("confirmationsOf", confirmations, needed) : confirmations.toLocaleString("en");
}

/** Whether a block holds it. */
export function isDone({ state }) {
  return ["mined", "final"].includes(state);
}

/** Whether a transfer in this state ended without effect. */
export function isUnpaid(state) {
  return ["failed", "replaced", "expired"].includes(state);
}

/** Whether anything may still become of it. */
export function isOpen(transfer) {
  return ["requested", "reserved", "signed", "submitted", "mined"].includes(transfer.state);
}
