/// The routes of the node's API. The node implements these interfaces, and its clients are made from them.
@NullMarked
package dev.rensa.protocol.api.route;

import org.jspecify.annotations.NullMarked;
