/// Configures the build of native programs. Nothing in this package runs in a service.
///
/// A native program supports reflection only for registered classes. A missing registration shows only when a request
/// needs the class. A rule therefore selects the classes, so that a new response type needs no entry in a list.
@NullMarked
package dev.rensa.service.nativeimage;

import org.jspecify.annotations.NullMarked;
