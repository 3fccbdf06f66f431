/// The ports that other machines use: the node's peer port, and the second address of wallet and explorer.
///
/// Both follow one rule. A service listens at the address of its configured host while the machine has it, and checks
/// that at intervals. It never falls back to all addresses, because a laptop would then open its ports in every network
/// that it visits. The address that a service announces is a separate setting.
@NullMarked
package dev.rensa.service.listen;

import org.jspecify.annotations.NullMarked;
