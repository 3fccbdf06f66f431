/// The node's settings, and their checks at the start.
@NullMarked
package dev.rensa.node.app.settings;

import org.jspecify.annotations.NullMarked;
