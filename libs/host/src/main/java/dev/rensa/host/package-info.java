/// The files and addresses of this machine. This is a module of its own, because the command line cannot use
/// `service-base`, which needs Quarkus, and `protocol` does no I/O.
@NullMarked
package dev.rensa.host;

import org.jspecify.annotations.NullMarked;
