/// The load under which the services record their AOT caches.
@NullMarked
package dev.rensa.cli.training;

import org.jspecify.annotations.NullMarked;
