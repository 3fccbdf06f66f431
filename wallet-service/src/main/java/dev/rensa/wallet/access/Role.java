package dev.rensa.wallet.access;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What a caller may do. */
public enum Role {
    /** Sees wallets, balances and transfers. */
    READER,
    /** Sends funds within the wallets' policies. Includes the reader role. */
    SPENDER,
    /** Reads, and approves or refuses the transfers of others. */
    APPROVER,
    /** Charges presented cards for one shop, and undoes its own sales. It reads nothing else. */
    TILL,
    /** Creates wallets without seeing their words, and the cards of such wallets. It reads nothing else. */
    ENROLLER,
    /** Creates wallets, policies and keys, and locks and unlocks the vault. Includes all other roles. */
    ADMIN;

    /** The name in the API, in the database and in a token's claim. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The role of that code, if it is one. */
    public static Optional<Role> ofCode(String code) {
        return Arrays.stream(values()).filter(role -> role.code().equals(code)).findFirst();
    }

    /** Whether its keys belong to a shop. */
    public boolean isOfAShop() {
        return this == TILL || this == ENROLLER;
    }

    /** The roles that this one includes, itself among them. */
    public Set<Role> included() {
        return switch (this) {
            case READER -> EnumSet.of(READER);
            case SPENDER -> EnumSet.of(READER, SPENDER);
            case APPROVER -> EnumSet.of(READER, APPROVER);
            case TILL, ENROLLER -> EnumSet.of(this);
            case ADMIN -> EnumSet.allOf(Role.class);
        };
    }

    /** The codes of the roles that are included. */
    public Set<String> includedCodes() {
        return included().stream().map(Role::code).collect(Collectors.toUnmodifiableSet());
    }
}
