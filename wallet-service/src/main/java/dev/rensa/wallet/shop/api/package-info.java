/// Cards, sales and their refunds, and the recovery of an account whose key is lost.
@NullMarked
package dev.rensa.wallet.shop.api;

import org.jspecify.annotations.NullMarked;
