/// The node's answers about holds.
@NullMarked
package dev.rensa.protocol.api.hold;

import org.jspecify.annotations.NullMarked;
