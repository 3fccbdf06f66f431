/// The HTTP layer of all three services.
@NullMarked
package dev.rensa.service.http;

import org.jspecify.annotations.NullMarked;
