/// The network and the load with which the services record their AOT caches.
@NullMarked
package dev.rensa.cli.training;

import org.jspecify.annotations.NullMarked;
