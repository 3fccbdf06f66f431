package dev.rensa.cli.command;

import dev.rensa.cli.terminal.CommandFailure;
import java.util.UUID;
import picocli.CommandLine.Option;

/** The idempotency key of a command that proposes. */
final class ProposalKey {

    @Option(
            names = "--idempotency-key",
            paramLabel = "KEY",
            description = "with the same key, a repeated command makes only one proposal (default: a random one)")
    String key = UUID.randomUUID().toString();

    String text() {
        if (!key.matches("[!-~]+")) {
            throw CommandFailure.usage("--idempotency-key takes ASCII characters without spaces, such as order-4711.");
        }
        return key;
    }
}
