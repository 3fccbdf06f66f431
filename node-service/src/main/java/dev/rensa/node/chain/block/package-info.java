/// What the chain tells others about blocks: their states, the head, and changes of it.
@NullMarked
package dev.rensa.node.chain.block;

import org.jspecify.annotations.NullMarked;
