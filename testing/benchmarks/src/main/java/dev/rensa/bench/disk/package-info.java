/** {@code disk}: bytes on the disk for each payment and each block. */
@NullMarked
package dev.rensa.bench.disk;

import org.jspecify.annotations.NullMarked;
