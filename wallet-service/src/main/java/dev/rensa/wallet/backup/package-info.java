/// The export of a whole wallet to one encrypted file, and its restoration.
///
/// **A backup contains rows, not a copy of the database file.** It can be made while the wallet runs, and moves
/// between SQLite and PostgreSQL. A test names every table that is left out. Secrets are encrypted again for
/// the vault that imports them. The import is one transaction, which commits after the last authenticated chunk
/// of the file. The payments of an older release are converted in that transaction.
///
/// **Transfers that were unsigned in the backup are held.** The original wallet may have paid them since, or
/// may still run. They wait until the chain shows the payment or can no longer contain it, or until a person
/// decides. Signed transfers continue, because their bytes cannot change. For an open approval a person must confirm
/// that it was not paid, because the original wallet may be of a version whose signatures cannot be recognised.
///
/// **A restore starts a new epoch of event ids.** A restored wallet assigns numbers again that its former instance
/// used. The epoch lets clients notice the gap.
@NullMarked
package dev.rensa.wallet.backup;

import org.jspecify.annotations.NullMarked;
