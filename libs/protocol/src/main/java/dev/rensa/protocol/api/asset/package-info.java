/**
 * Assets in the node's REST contract. Amounts are integers of an asset's smallest unit. Days are dates such as
 * {@code 2027-03-31}, in the asset's offset from UTC.
 */
@NullMarked
package dev.rensa.protocol.api.asset;

import org.jspecify.annotations.NullMarked;
