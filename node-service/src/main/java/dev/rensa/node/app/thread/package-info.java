/// The threads that run the node's logic and check signatures.
@NullMarked
package dev.rensa.node.app.thread;

import org.jspecify.annotations.NullMarked;
