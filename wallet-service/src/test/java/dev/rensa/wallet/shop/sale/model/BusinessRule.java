package dev.rensa.wallet.shop.sale.model;

/** What a shop and its customers rely on. */
enum BusinessRule {
    /** Undoing all sales, in any order, never leaves a card with more points or later expiry dates. */
    UNDO_GAINS_NOTHING,
    /** A refund returns what was asked for, and takes back at most what was earned. */
    UNDO_IS_EXACT,
    /** What could not be taken back stays owed, is settled by the next credit, and shows in the totals. */
    DEBTS_ARE_SETTLED,
    BALANCE_IS_SPENDABLE,
    ONE_CALL_UNDOES,
    /** A sale that is refused or fails leaves the card as it was. */
    SALE_IS_WHOLE,
    /** An ended sale never takes points, or returns them by itself. */
    WAITING_SALE_ENDS,
    DEADLINE_IS_SHORT,
    STANDSTILL_IS_REPORTED,
    SUCCESS_MEANS_PAID,
    PROMISED_POINTS_ARRIVE,
    UNDO_FREES_THE_LIMIT,
    /** Till, statement and books agree for every period. */
    FIGURES_AGREE,
    /** A partner can see in the ledger what each shop gave and took. */
    LEDGER_NAMES_THE_SHOP,
    RESTORE_STRANDS_NOBODY,
    NOTHING_IS_PAID_TWICE,
    EXPIRED_LOTS_ARE_CLEARED,
    /** Without a fault, the wallet finishes its work and throws nothing unexpected. */
    WORK_ENDS
}
