package dev.rensa.node.peer.message;

import dev.rensa.node.peer.message.Message.AnnounceTransactions;
import dev.rensa.node.peer.message.Message.GetTransactions;
import dev.rensa.node.peer.message.Message.PushedTransactions;
import dev.rensa.node.peer.message.Message.SharedProposal;
import dev.rensa.node.peer.message.Message.Transactions;
import dev.rensa.node.peer.message.Message.TransactionsGone;
import dev.rensa.node.peer.message.Message.WantRelay;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.transaction.JointProposal;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.List;
import java.util.function.Function;

/** The bodies of the messages that relay transactions (docs/internals/protocol-peers.md §3). */
final class TransactionMessages {

    static final BodyCodec<AnnounceTransactions> ANNOUNCEMENT =
            ofIds(AnnounceTransactions.class, AnnounceTransactions::ids, AnnounceTransactions::new);

    static final BodyCodec<GetTransactions> REQUEST =
            ofIds(GetTransactions.class, GetTransactions::ids, GetTransactions::new);

    static final BodyCodec<TransactionsGone> GONE =
            ofIds(TransactionsGone.class, TransactionsGone::ids, TransactionsGone::new);

    static final BodyCodec<Transactions> ANSWER =
            ofTransactions(Transactions.class, Transactions::transactions, Transactions::new);

    static final BodyCodec<PushedTransactions> PUSH =
            ofTransactions(PushedTransactions.class, PushedTransactions::transactions, PushedTransactions::new);

    static final BodyCodec<SharedProposal> PROPOSAL = new BodyCodec<>(
            SharedProposal.class,
            (writer, message) -> writer.writeBytes(message.proposal().toBytes()),
            reader -> new SharedProposal(JointProposal.read(reader)),
            message -> message.proposal().draft().blank().size());

    static final BodyCodec<WantRelay> WANT_RELAY = new BodyCodec<>(
            WantRelay.class,
            (writer, message) -> writer.writeU8(message.wanted() ? 1 : 0),
            reader -> new WantRelay(readFlag(reader)),
            _ -> Byte.BYTES);

    private TransactionMessages() {}

    private static <M extends Message> BodyCodec<M> ofIds(
            Class<M> message, Function<M, ShortIds> ids, Function<ShortIds, M> constructor) {
        return new BodyCodec<>(
                message,
                (writer, body) -> ids.apply(body).write(writer, MessageLimits.MAX_TRANSACTIONS),
                reader -> constructor.apply(ShortIds.read(reader, MessageLimits.MAX_TRANSACTIONS)),
                body -> ids.apply(body).size() * ShortIds.BYTES);
    }

    private static <M extends Message> BodyCodec<M> ofTransactions(
            Class<M> message, Function<M, List<Transaction>> transactions, Function<List<Transaction>, M> constructor) {
        return new BodyCodec<>(
                message,
                (writer, body) -> writer.writeList(
                        BodyCodec.within(MessageLimits.MAX_TRANSACTIONS, transactions.apply(body)),
                        (w, transaction) -> transaction.write(w)),
                reader -> constructor.apply(
                        reader.readList(MessageLimits.MAX_TRANSACTIONS, Transaction.SMALLEST_BYTES, Transaction::read)),
                body -> sizeOf(transactions.apply(body)));
    }

    /** The total encoded size of these transactions in bytes. */
    static int sizeOf(List<Transaction> transactions) {
        return transactions.stream().mapToInt(Transaction::size).sum();
    }

    private static boolean readFlag(ByteReader reader) {
        int flag = reader.readU8();
        if (flag > 1) {
            throw new MalformedException(RejectionReason.NOT_CANONICAL, "a flag must be 0 or 1, not " + flag);
        }
        return flag == 1;
    }
}
