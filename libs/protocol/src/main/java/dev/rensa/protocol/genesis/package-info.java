/// The rules and first allocations of one network, and the hash that commits to them.
///
/// **Why no sum can overflow.** A genesis is rejected unless its allocations plus twice its subsidy times its
/// halving interval fit into 2^63 − 1 mon. That product is an upper bound for all subsidies that can ever be
/// paid. Every addition in the ledger is checked anyway.
///
/// **The development network.** Its initial target is calibrated for three nodes with the default hash rate
/// limit and one block in five seconds.
@NullMarked
package dev.rensa.protocol.genesis;

import org.jspecify.annotations.NullMarked;
