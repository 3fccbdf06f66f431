/// The public texts that the operators of nodes exchange: member lines and join texts. Neither is a part of the ledger.
@NullMarked
package dev.rensa.protocol.member;

import org.jspecify.annotations.NullMarked;
