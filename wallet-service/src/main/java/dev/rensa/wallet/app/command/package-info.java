/// The wallet's program, and its commands backup and restore.
///
/// A command starts Quarkus, so that it has the service's settings, connections and migrations. It runs before every
/// other part of the start, and then aborts the start. It therefore opens no port and pays nothing.
@NullMarked
package dev.rensa.wallet.app.command;

import org.jspecify.annotations.NullMarked;
