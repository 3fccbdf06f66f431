/// The routes of payments: transfers, operations on assets, payouts, approvals, fees, the faucet, and received
/// payments.
@NullMarked
package dev.rensa.wallet.api.payment;

import org.jspecify.annotations.NullMarked;
