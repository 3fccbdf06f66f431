/// The command line, and what else uses a Rensa network from outside, over HTTP.
///
/// **A command must answer within a second.** No package therefore depends on a service or on Quarkus, only the called
/// command is read, and the launcher in `src/main/bin` keeps the loaded classes in an archive. The commands use the
/// public library. Demo, status and tests use the typed clients of nodes in `rest`, which take longer to load.
@NullMarked
package dev.rensa.cli;

import org.jspecify.annotations.NullMarked;
