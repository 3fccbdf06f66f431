/// What a node says about the members of its network.
@NullMarked
package dev.rensa.protocol.api.member;

import org.jspecify.annotations.NullMarked;
