/// What the commands share: the connections, the meaning of names and arguments, and sending with its outcomes.
///
/// **Keys come only from the environment**, because every user of a machine can read the arguments of its processes.
/// **No address is a default**, except those of the network that `./rensa up` has started.
@NullMarked
package dev.rensa.cli.session;

import org.jspecify.annotations.NullMarked;
