/// Commands for the data of a stopped node: verify it, export its chain to a file, import such a file. On quorum
/// networks also backup and restore.
///
/// **Verification applies every block again** on a temporary store, with the code that a running node uses, and
/// compares the tables. A second implementation of the rules could contain the same errors and would have to
/// follow every change.
///
/// **A node that started from a snapshot** lacks its first blocks. Verification undoes its latest blocks on a
/// copy of the accounts until it reaches a checkpoint with a committed root, and applies them again from there.
///
/// **A backup is pulled over the public API.** The job that runs it needs no key and no access to a node's volume.
///
/// **A saved state is tied to the backup by its last header.** It comes from a node that is not trusted, so its proof
/// ends with a block of the backup, and every entry is checked against the state root before the file gets its name.
///
/// **A restore is a command, never a setting.** A setting that was left on would roll the ledger back at the next loss.
///
/// **The commands do not start Quarkus.** They need the settings and the store. The whole service would open
/// ports and connect to peers.
@NullMarked
package dev.rensa.node.maintenance;

import org.jspecify.annotations.NullMarked;
