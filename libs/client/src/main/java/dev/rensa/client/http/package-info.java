/** HTTP with safe repetitions. Programs use it directly only for routes that have no method in this library. */
@NullMarked
package dev.rensa.client.http;

import org.jspecify.annotations.NullMarked;
