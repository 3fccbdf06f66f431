/// Runs the miner on a thread of its own.
@NullMarked
package dev.rensa.node.app.miner;

import org.jspecify.annotations.NullMarked;
