package dev.rensa.bench.sales;

/** What a sale spends and earns, in points. A plain payment counts as a sale. */
enum SaleKind {
    /** By card. It spends the point that the customer's last sale earned, and two of a lot that expires later. */
    SPEND_AND_EARN(3, 1),
    /** A plain payment of one mon, with the administrator's key. */
    TRANSFER(1, 0);

    final long spent;
    final long earned;

    SaleKind(long spent, long earned) {
        this.spent = spent;
        this.earned = earned;
    }
}
