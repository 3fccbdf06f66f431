/// Bounds for the memory that the bodies of all requests and responses may use together.
@NullMarked
package dev.rensa.node.api.budget;

import org.jspecify.annotations.NullMarked;
