/// The commands. Each is a static method, whose parameters are its options, and whose footer holds its examples.
///
/// A command gives its result to the terminal twice, as text and as JSON. The JSON is the wallet's own answer wherever
/// one call yields it, so the wallet's OpenAPI document describes it. A failure is an exception.
@NullMarked
package dev.rensa.cli.command;

import org.jspecify.annotations.NullMarked;
