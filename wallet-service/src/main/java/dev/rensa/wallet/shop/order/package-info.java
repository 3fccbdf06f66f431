/// Orders the transfers of sales, refunds and admissions. These transfers take the same path as the request of a
/// client.
@NullMarked
package dev.rensa.wallet.shop.order;

import org.jspecify.annotations.NullMarked;
