/// New wallets, and how they are found again after the database has lost them.
///
/// **Every new wallet follows from the seed**, which follows from the first vault's data key. Each backup has that key,
/// also one that is older than the first wallet, or of an earlier release. The price is that a stolen backup opens the
/// later wallets too. The paths never change.
///
/// **A reference names its keys.** The same reference gives the same wallet, until that wallet is erased
/// (`Generations`).
///
/// **A wallet without a reference gets a number** (`WalletNumbers`). Nobody can ask for it by name, so `LostWallets`
/// searches the ledger for the numbers of the lost time. A passphrase is in no backup, so it needs a reference.
///
/// **The id of such a wallet follows from its words**, as that of an import does. The marks of its signatures depend on
/// the id, so a repeated request is recognised however the wallet has returned.
@NullMarked
package dev.rensa.wallet.seed;

import org.jspecify.annotations.NullMarked;
