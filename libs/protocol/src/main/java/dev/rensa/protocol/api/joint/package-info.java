/** What a node says about the signers and the open proposals of a joint account. */
@NullMarked
package dev.rensa.protocol.api.joint;

import org.jspecify.annotations.NullMarked;
