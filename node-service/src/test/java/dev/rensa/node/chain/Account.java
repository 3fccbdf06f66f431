package dev.rensa.node.chain;

import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.state.AccountState;
import java.nio.ByteBuffer;

/** An account of {@link ModelChain}, with its own encoding of the stored form. */
public record Account(Amount balance, long nextNonce) {

    public static final Account EMPTY = new Account(Amount.ZERO, 0);

    public static Account of(AccountState state) {
        return new Account(state.balance(), state.nextNonce());
    }

    static Account ofStored(byte[] value) {
        ByteBuffer bytes = ByteBuffer.wrap(value);
        return new Account(Amount.ofMon(bytes.getLong()), bytes.getLong());
    }

    public boolean isEmpty() {
        return equals(EMPTY);
    }

    public byte[] toStored() {
        return ByteBuffer.allocate(16).putLong(balance.mon()).putLong(nextNonce).array();
    }
}
