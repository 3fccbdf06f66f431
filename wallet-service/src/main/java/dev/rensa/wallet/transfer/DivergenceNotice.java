package dev.rensa.wallet.transfer;

/** The event of a disagreement between the chain and the database. */
public record DivergenceNotice(long sequence, Divergence divergence) implements Notice {

    @Override
    public NoticeType type() {
        return divergence.type();
    }

    @Override
    public long atMillis() {
        return divergence.atMillis();
    }

    @Override
    public String name() {
        return divergence.block().hash() + "-" + type().code().replace('.', '-');
    }
}
