/// The load under which the services record their AOT caches.
@NullMarked
package dev.rensa.client.training;

import org.jspecify.annotations.NullMarked;
