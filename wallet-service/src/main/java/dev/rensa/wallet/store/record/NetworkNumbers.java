package dev.rensa.wallet.store.record;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.database.Sql;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Payments name their network by a small number. No process keeps a number, because a restore can change it. */
public final class NetworkNumbers {
    /** An expression for a network's number. Its parameter is the network's hash. */
    public static final String OF_HASH = "(SELECT number FROM network_number WHERE hash = ?)";

    /** The condition that a payment belongs to a network, with the same parameter. */
    public static final String MATCHES = "network = " + OF_HASH;

    /** An expression for the hash of a payment's network. */
    static final String HASH = "(SELECT hash FROM network_number WHERE number = network)";

    private NetworkNumbers() {}

    /** Returns the numbers of some networks. A new network gets the next number. */
    static Map<BlockHash, Long> assign(Sql sql, Stream<BlockHash> networks) throws SQLException {
        Map<BlockHash, Long> numbers = new HashMap<>();
        for (BlockHash network : networks.distinct().toList()) {
            long number = sql.number("SELECT " + OF_HASH, network);
            // Another replica may take the same number for another network.
            while (number == 0) {
                sql.update(
                        "INSERT INTO network_number (number, hash) VALUES"
                                + " ((SELECT COALESCE(MAX(number), 0) + 1 FROM network_number), ?) ON CONFLICT DO NOTHING",
                        network);
                number = sql.number("SELECT " + OF_HASH, network);
            }
            numbers.put(network, number);
        }
        return numbers;
    }
}
