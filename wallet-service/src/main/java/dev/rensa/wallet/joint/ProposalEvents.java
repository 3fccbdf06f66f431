package dev.rensa.wallet.joint;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.joint.SignerKey;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.transfer.EventCounter;
import dev.rensa.wallet.transfer.NoticeType;
import dev.rensa.wallet.transfer.ProposalNotice;
import dev.rensa.wallet.transfer.TransferFeed;
import java.sql.JDBCType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** The table {@code joint_event}, which gives the steps of proposals their event numbers. */
public final class ProposalEvents {

    private static final String COLUMNS =
            "seq, type, at, name, wallet_id, network, account, digest, nonce, state, signer, ended_by";

    private ProposalEvents() {}

    /** Stores steps with the next numbers. See {@link EventCounter#take}. */
    static void append(Sql sql, List<ProposalNotice.Step> steps) throws SQLException {
        AtomicLong next = new AtomicLong(EventCounter.take(sql, steps.size()));
        sql.batch(Sql.insert("joint_event", COLUMNS), steps, step -> {
            SignerKey signer = step.signer();
            return Sql.values(
                    next.getAndIncrement(),
                    step.type().code(),
                    step.atMillis(),
                    step.name(),
                    step.wallet().value(),
                    step.network(),
                    step.account(),
                    step.digest(),
                    step.nonce(),
                    step.state(),
                    Sql.typed(signer == null ? null : signer.toHex(), JDBCType.VARCHAR),
                    Sql.typed(step.endedBy(), JDBCType.BINARY));
        });
    }

    /** The first events of a range. Only a filter that names their types gets any. */
    public static List<ProposalNotice> between(Sql sql, long above, long upTo, TransferFeed.Filter filter, int limit)
            throws SQLException {
        if (!filter.wantsProposals() || filter.transfer() != null) {
            return List.of();
        }
        List<String> types = filter.types().stream().map(NoticeType::code).toList();
        List<String> wallet =
                Stream.ofNullable(filter.wallet()).map(WalletId::value).toList();
        return sql.query(
                "SELECT " + COLUMNS + " FROM joint_event WHERE seq > ? AND seq <= ? AND type IN "
                        + Sql.placeholders(types.size()) + (wallet.isEmpty() ? "" : " AND wallet_id = ?")
                        + " ORDER BY seq LIMIT ?",
                ProposalEvents::read,
                above,
                upTo,
                types,
                wallet,
                limit);
    }

    /** The time of an event; 0 if that number belongs to no proposal. */
    public static long stamp(Sql sql, long sequence) throws SQLException {
        return sql.number("SELECT at FROM joint_event WHERE seq = ?", sequence);
    }

    private static ProposalNotice read(ResultSet row) throws SQLException {
        String signer = row.getString("signer");
        byte[] endedBy = row.getBytes("ended_by");
        return new ProposalNotice(
                row.getLong("seq"),
                new ProposalNotice.Step(
                        NoticeType.named(row.getString("type")).iterator().next(),
                        row.getLong("at"),
                        row.getString("name"),
                        new WalletId(row.getString("wallet_id")),
                        BlockHash.of(row.getBytes("network")),
                        PublicKey.of(row.getBytes("account")),
                        Hash.of(row.getBytes("digest")),
                        row.getLong("nonce"),
                        row.getString("state"),
                        signer == null ? null : SignerKey.fromHex(signer),
                        endedBy == null ? null : TransactionId.of(endedBy)));
    }
}
