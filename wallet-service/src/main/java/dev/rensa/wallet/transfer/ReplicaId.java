package dev.rensa.wallet.transfer;

import java.util.UUID;

/** Identifies a process for the duration of one lease. A process that loses its lease rejoins with a new id. */
public record ReplicaId(String value) {

    public static ReplicaId fresh() {
        return new ReplicaId(UUID.randomUUID().toString());
    }

    @Override
    public String toString() {
        return value;
    }
}
