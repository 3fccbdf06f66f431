/// Wallets, their accounts, and how secrets are stored.
///
/// **A random data key encrypts the secrets**, and the passphrase or master secret encrypts that key. A new
/// passphrase changes 32 bytes in one step, and locking wipes them. Signers get copies of account keys and
/// destroy them after the signature. The file of a master secret is read again at each unlock. Locking cannot
/// wipe a passphrase in the configuration, nor the round keys of a cipher that has just ended, until that
/// memory is reused.
///
/// **New wallets follow from one seed**, which the package `seed` explains.
///
/// **The private key of an account is stored too**, under the same data key. A shop has far more customers than keys
/// fit in memory, so most sales would otherwise derive one. Backups leave these keys out. A missing or damaged one is
/// derived and stored when a request needs it and it is not in memory.
///
/// **A passphrase is checked outside the vault's lock.** Argon2id takes 64 MiB and hundreds of milliseconds,
/// and every signature needs the lock. One passphrase is checked at a time, and wrong ones delay the next
/// attempt. If the vault is locked meanwhile, it stays locked.
///
/// **An account belongs to the wallet that can pay from it.** A watched account moves to the wallet whose
/// secret derives it. Otherwise anyone who watches an address first could keep its owner from using it.
@NullMarked
package dev.rensa.wallet.key;

import org.jspecify.annotations.NullMarked;
