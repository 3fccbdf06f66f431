/// Part r: what joining, backing up and restoring cost on a young and an old chain with the same state.
@NullMarked
package dev.rensa.bench.age;

import org.jspecify.annotations.NullMarked;
