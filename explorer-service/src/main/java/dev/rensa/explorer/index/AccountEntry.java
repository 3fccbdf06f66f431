package dev.rensa.explorer.index;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.execution.Effect;

/** One thing that changed, or might have changed, an account's balance. */
public sealed interface AccountEntry {

    /** Height of the block that did it. */
    long height();

    /** Time of that block, milliseconds since 1970-01-01 UTC. */
    long timestampMillis();

    /** That block. */
    BlockHash block();

    /** The signed change of an account's balance, in mon. */
    long changeOf(PublicKey key);

    /** A transaction that it sent, received, or both. */
    record Transfer(IndexedTransaction mined) implements AccountEntry {

        @Override
        public long height() {
            return mined.height();
        }

        @Override
        public long timestampMillis() {
            return mined.timestampMillis();
        }

        @Override
        public BlockHash block() {
            return mined.block();
        }

        @Override
        public long changeOf(PublicKey key) {
            return Effect.changeMon(mined.transaction(), key);
        }
    }

    /**
     * The reward for a block that it mined; it comes after the block's transactions.
     *
     * @param amount subsidy and fees, in mon
     */
    record Reward(IndexedBlock mined, long amount) implements AccountEntry {

        @Override
        public long height() {
            return mined.height();
        }

        @Override
        public long timestampMillis() {
            return mined.header().timestampMillis();
        }

        @Override
        public BlockHash block() {
            return mined.hash();
        }

        @Override
        public long changeOf(PublicKey key) {
            return amount;
        }
    }
}
