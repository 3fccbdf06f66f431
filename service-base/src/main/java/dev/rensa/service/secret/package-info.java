/// How secrets in the configuration are read.
@NullMarked
package dev.rensa.service.secret;

import org.jspecify.annotations.NullMarked;
