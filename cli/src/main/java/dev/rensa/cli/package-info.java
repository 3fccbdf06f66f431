/// What uses a Rensa network from outside, over HTTP.
///
/// **The package `rest` is a library, and knows nothing of the others.** Each command of `./rensa` has a package that
/// builds on it. No package depends on a service or on Quarkus, so a command starts quickly.
@NullMarked
package dev.rensa.cli;

import org.jspecify.annotations.NullMarked;
