// The notices above every view that come from the wallet's status.
import { fillList, say, setOptional, setText } from "./dom.js";
import { hasNode } from "./network.js";

/** Every start has a short recovery phase, which needs no notice. */
const SHORT_RECOVERY_MILLIS = 3000;

const WAITS = {
  blocks: "waitsForBlocks",
  "old-blocks": "waitsForOldBlocks",
  "new-block": "waitsForNewBlock",
  sales: "waitsForSales",
  node: "waitsForNode",
  repayments: "waitsForRepayments",
  "own-nodes": "waitsForOwnNodes",
};

export function showNotices(status) {
  const { obstacles = [], reconciliation, recovery, timeMillis } = status;
  const problem = reconciliation?.problem?.code;
  for (const notice of document.querySelectorAll("[data-problem-code]")) {
    notice.hidden = notice.dataset.problemCode !== problem;
  }
  document.getElementById("notice-nodes").hidden = hasNode(status) || ["other-ledger", "other-network"].includes(problem);
  for (const notice of document.querySelectorAll("[data-obstacle]")) {
    notice.hidden = !obstacles.some(({ code }) => code === notice.dataset.obstacle);
  }
  showStuckTransfers(reconciliation?.stuckTransfers ?? []);

  const age = (millis) => Number(timeMillis) - Number(millis);
  const isRecovering = hasNode(status) && recovery && age(recovery.sinceMillis) >= SHORT_RECOVERY_MILLIS;
  setOptional(document.getElementById("notice-recovery"), isRecovering && recoveryText(recovery));
}

function recoveryText({ waitsFor, missingNodes = [] }) {
  const known = waitsFor.filter((code) => code in WAITS);
  const missing = missingNodes.length > 0 ? [say("startOwnNodes", missingNodes.join(", "))] : [];
  return [say("noticeRecovery"), ...known.map((code) => say(WAITS[code])), ...missing].join(" ");
}

function showStuckTransfers(ids) {
  const notice = document.getElementById("notice-stuck");
  notice.hidden = ids.length === 0;
  fillList(
    notice.querySelector("span"),
    ids,
    (id) => id,
    () => ({ root: document.createElement("a") }),
    ({ root }, id) => {
      root.href = `#/transfers/${encodeURIComponent(id)}`;
      setText(root, id);
    },
  );
}
