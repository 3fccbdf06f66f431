/// A partner's shop: its wallet at the issuer, its statement, and the proof of that statement.
@NullMarked
package dev.rensa.cli.command.shop;

import org.jspecify.annotations.NullMarked;
