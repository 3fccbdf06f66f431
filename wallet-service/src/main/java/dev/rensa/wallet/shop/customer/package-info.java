/// Creates the wallets of customers, whose words nobody sees.
///
/// Their keys follow from one seed and the customer's reference, so a database that has gone back loses no points.
/// Cards do not follow from the seed, because a restore would then bring back cards that were stolen and revoked.
@NullMarked
package dev.rensa.wallet.shop.customer;

import org.jspecify.annotations.NullMarked;
