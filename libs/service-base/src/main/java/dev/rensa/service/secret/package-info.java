/// How secrets in the configuration are read, and how those in files are kept out of Git.
@NullMarked
package dev.rensa.service.secret;

import org.jspecify.annotations.NullMarked;
