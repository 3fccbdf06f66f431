/// Text from strangers and from their files.
@NullMarked
package dev.rensa.protocol.text;

import org.jspecify.annotations.NullMarked;
