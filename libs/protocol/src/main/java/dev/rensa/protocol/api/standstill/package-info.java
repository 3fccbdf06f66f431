/// Why a node of a quorum network gets no final block (docs/operate/standstills.md).
///
/// **The node words the answer once.** Its log, its metrics, the wallet, the explorer and the command line pass it on.
///
/// **Codes travel as text.** A newer node may report a code that its reader does not know.
@NullMarked
package dev.rensa.protocol.api.standstill;

import org.jspecify.annotations.NullMarked;
