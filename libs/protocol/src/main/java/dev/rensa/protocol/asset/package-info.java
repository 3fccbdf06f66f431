/// Assets: their definitions, days and totals (docs/internals/protocol-assets.md).
///
/// **Amounts are plain integers of an asset's smallest unit.** Only the definition knows the decimals, and it converts
/// between units and text.
///
/// **An asset has a fixed offset from UTC.** Nodes with different time zone databases would disagree about midnight.
@NullMarked
package dev.rensa.protocol.asset;

import org.jspecify.annotations.NullMarked;
