/// Sample payments on networks with test coins, so that a new user has something to watch.
///
/// **Sample accounts pay each other.** The wallet also signs with the faucet's key, and two signers compete for
/// nonces. The faucet therefore pays a sample account only when that account is almost empty. The keys of the sample
/// accounts are fixed, so their coins outlast a restart.
@NullMarked
package dev.rensa.explorer.traffic;

import org.jspecify.annotations.NullMarked;
