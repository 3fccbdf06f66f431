package dev.rensa.node.quorum;

import dev.rensa.protocol.crypto.BlockHash;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A block that the operator knows to be final. The keys of former validators can sign another chain from block 0, but
 * not one that contains this block.
 */
public record TrustedBlock(long height, BlockHash hash) {
    private static final Pattern FORM = Pattern.compile("([0-9]{1,18}):([0-9a-fA-F]{64})");

    /** Reads {@code HEIGHT:HASH}; empty for any other text. */
    public static Optional<TrustedBlock> parse(String text) {
        Matcher parts = FORM.matcher(text);
        return parts.matches()
                ? Optional.of(new TrustedBlock(
                        Long.parseLong(parts.group(1)),
                        BlockHash.fromHex(parts.group(2).toLowerCase(Locale.ROOT))))
                : Optional.empty();
    }

    /** Whether a block cannot be on the same chain. */
    public boolean excludes(long otherHeight, BlockHash otherHash) {
        return otherHeight == height && !otherHash.equals(hash);
    }
}
