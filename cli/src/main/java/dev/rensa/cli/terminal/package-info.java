/// What a command writes and reads: text that is safe for a terminal, tables, questions, progress and exit statuses.
///
/// **Results go to standard output, everything else to standard error.** A script can therefore read the first, also
/// as JSON, while a person watches the second.
@NullMarked
package dev.rensa.cli.terminal;

import org.jspecify.annotations.NullMarked;
