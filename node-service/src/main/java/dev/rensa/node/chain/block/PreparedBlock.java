package dev.rensa.node.chain.block;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.verdict.Rejection;

/** The result of checking a block body without accounts. */
public sealed interface PreparedBlock {

    BlockHash hash();

    /** The body satisfies every rule that needs neither accounts nor cryptography. */
    record Valid(CheckedBlock checked) implements PreparedBlock {
        @Override
        public BlockHash hash() {
            return checked.block().hash();
        }
    }

    /**
     * The bytes are not the body that the header commits to. That says nothing about the block: others may have the
     * right one.
     */
    record Mismatched(BlockHash hash, Rejection rejection) implements PreparedBlock {}

    /** The header commits to this body, and it breaks a rule: the block is invalid for ever. */
    record Broken(BlockHash hash, Rejection rejection) implements PreparedBlock {}
}
