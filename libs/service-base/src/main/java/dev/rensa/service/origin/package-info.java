/// Where HTTP requests come from, and the admin key that they bring.
@NullMarked
package dev.rensa.service.origin;

import org.jspecify.annotations.NullMarked;
