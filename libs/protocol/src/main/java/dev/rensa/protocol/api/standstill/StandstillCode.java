package dev.rensa.protocol.api.standstill;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The reasons for a standstill. Causes come before the symptoms that other nodes see. */
public enum StandstillCode {
    NODE_TOO_OLD,
    CANNOT_WRITE,
    HISTORY_ABANDONED,
    OTHER_HISTORY,
    CERTIFICATE_EXPIRED,
    CLOCKS_DISAGREE,
    KEY_IN_USE,
    RESTORE_MISSED,
    LEDGER_LOST,
    LEDGER_EXPECTED,
    FIRST_START,
    RESTORE_WAITING,
    VOTES_LOST,
    DATE_UNCONFIRMED,
    TRUSTED_BLOCK_MISSING,
    BLOCKS_MISSING,
    VALIDATORS_MISSING,
    VALIDATORS_NOT_VOTING,
    NO_AGREEMENT,
    FOLLOWER_WAITING;

    /** Such as {@code first-start}. */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Empty for a code of a newer program. */
    public static Optional<StandstillCode> find(String code) {
        return Arrays.stream(values()).filter(each -> each.code().equals(code)).findFirst();
    }
}
